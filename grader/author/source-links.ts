import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AuthorError, publicFiles } from '../../exercises/index.ts';
import { upstreamTags } from './upstream-tags.ts';

const sourceFilePattern = /\w[\w./-]*\.(?:go|c|rb|proto)(?![\w(-])/g;
const urlPattern = /https?:\/\/[^\s)>"]+/g;
const fileLinkPattern = /^https:\/\/github\.com\/([^/]+\/[^/]+)\/blob\/([^/]+)\/([^#]+)/;

interface SourceLink {
  readonly repository: string;
  readonly tag: string;
  readonly path: string;
  /** The text around the link: its line and the three lines above, with URLs removed. */
  readonly around: string;
}

/**
 * Checks that every upstream file mentioned in a lesson, brief or stub has a link to it at its
 * project's tag. A link in `guide` will do too.
 */
export function checkSourceLinks(
  file: string,
  text = readFileSync(file, 'utf8'),
  guide = '',
): AuthorError[] {
  const links = readLinks(text);
  const known = [...links, ...readLinks(guide)];
  const unlinked = listMentionedFiles(text, file.endsWith('.ts')).filter(
    (name) => !known.some(({ repository, path }) => `${repository}/${path}`.endsWith(`/${name}`)),
  );
  const fix = 'add https://github.com/<repository>/blob/<tag>/<path> (in a stub, on its own line)';
  return [
    ...unlinked.map((name) => new AuthorError(file, '', `mentions ${name} without a link`, fix)),
    ...links.flatMap((link) => checkLinkTag(file, link)),
  ];
}

/** Checks an exercise's brief and stub. A URL clutters a stub, so it can leave that to the guide. */
export function checkExerciseLinks(dir: string): AuthorError[] {
  const guidePath = join(dir, 'guide.md');
  const guide = existsSync(guidePath) ? readFileSync(guidePath, 'utf8') : '';
  return [
    ...checkSourceLinks(join(dir, publicFiles.brief)),
    ...checkSourceLinks(join(dir, publicFiles.stub), undefined, guide),
  ];
}

/**
 * Lists the upstream files mentioned in comments or prose. Code is skipped, because there `a.go` is
 * a property access.
 */
function listMentionedFiles(text: string, isCode: boolean): string[] {
  const prose = isCode
    ? (text.match(/^\s*(?:\/?\*|\/\/).*/gm) ?? []).join('\n')
    : text.replace(/^ *```[\s\S]*?^ *```/gm, '');
  return [...new Set(prose.replace(urlPattern, '').match(sourceFilePattern))];
}

function readLinks(text: string): SourceLink[] {
  const lines = text.split('\n');
  return lines.flatMap((line, i) =>
    (line.match(urlPattern) ?? []).flatMap((url) => {
      const [, repository = '', tag = '', path = ''] = fileLinkPattern.exec(url) ?? [];
      const around = lines
        .slice(Math.max(0, i - 3), i + 1)
        .join('\n')
        .replace(urlPattern, '');
      return path.match(sourceFilePattern) ? [{ repository, tag, path, around }] : [];
    }),
  );
}

/**
 * Reports a link to the wrong tag. A link to an older or newer release is allowed if the
 * surrounding text mentions that version.
 */
function checkLinkTag(file: string, { repository, tag, path, around }: SourceLink): AuthorError[] {
  const expectedTag = upstreamTags[repository];
  const report = (fix: string) => [new AuthorError(file, '', `links to ${path} at ${tag}`, fix)];
  if (!expectedTag) return report(`add the tag of ${repository} to grader/author/upstream-tags.ts`);
  const mentionedVersions: readonly string[] = around.match(/\d+\.\d+(?:\.\d+)?/g) ?? [];
  const isMentioned = mentionedVersions.some((version) =>
    [`v${version}`, `v${version}.0`].includes(tag),
  );
  return tag === expectedTag || isMentioned
    ? []
    : report(`link to ${expectedTag}, or mention the other version in the text`);
}
