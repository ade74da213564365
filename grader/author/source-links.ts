import { readFileSync } from 'node:fs';
import { AuthorError } from '../../exercises/index.ts';
import { upstreamTags } from './upstream-tags.ts';

const sourceFile = /\w[\w./-]*\.(?:go|c|rb|proto)(?![\w(-])/g;
const address = /https?:\/\/[^\s)>"]+/g;
const fileLink = /^https:\/\/github\.com\/([^/]+\/[^/]+)\/blob\/([^/]+)\/([^#]+)/;

interface SourceLink {
  readonly repository: string;
  readonly tag: string;
  readonly path: string;
  /** Its line and the three above it, without addresses. */
  readonly around: string;
}

/** What is wrong with the upstream files that a lesson, a brief or a stub names: each needs a link to it at its project's tag. */
export function sourceFindings(file: string, text = readFileSync(file, 'utf8')): AuthorError[] {
  const links = readLinks(text);
  const unlinked = listNamedFiles(text, file.endsWith('.ts')).filter(
    (name) => !links.some(({ repository, path }) => `${repository}/${path}`.endsWith(`/${name}`)),
  );
  const fix = 'add https://github.com/<repository>/blob/<tag>/<path> (in a stub, on its own line)';
  return [
    ...unlinked.map((name) => new AuthorError(file, '', `mentions ${name} without a link`, fix)),
    ...links.flatMap((link) => findWrongTag(file, link)),
  ];
}

/** In code, `a.go` is a field. So only comments and prose count. */
function listNamedFiles(text: string, isCode: boolean): string[] {
  const prose = isCode
    ? (text.match(/^\s*(?:\/?\*|\/\/).*/gm) ?? []).join('\n')
    : text.replace(/^ *```[\s\S]*?^ *```/gm, '');
  return [...new Set(prose.replace(address, '').match(sourceFile))];
}

function readLinks(text: string): SourceLink[] {
  const lines = text.split('\n');
  return lines.flatMap((line, i) =>
    (line.match(address) ?? []).flatMap((url) => {
      const [, repository = '', tag = '', path = ''] = fileLink.exec(url) ?? [];
      const around = lines
        .slice(Math.max(0, i - 3), i + 1)
        .join('\n')
        .replace(address, '');
      return path.match(sourceFile) ? [{ repository, tag, path, around }] : [];
    }),
  );
}

/** A text about an older or newer release can link to that one, if it names the version. */
function findWrongTag(file: string, { repository, tag, path, around }: SourceLink): AuthorError[] {
  const usual = upstreamTags[repository];
  const wrong = (fix: string) => [new AuthorError(file, '', `links to ${path} at ${tag}`, fix)];
  if (!usual) return wrong(`add the tag of ${repository} to grader/author/upstream-tags.ts`);
  const named: readonly string[] = around.match(/\d+\.\d+(?:\.\d+)?/g) ?? [];
  const isNamed = named.some((version) => [`v${version}`, `v${version}.0`].includes(tag));
  return tag === usual || isNamed
    ? []
    : wrong(`link to ${usual}, or mention the other version in the text`);
}
