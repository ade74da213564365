import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { removeComments } from '../text/index.ts';
import { t } from '../text/messages.ts';
import { readIfExists } from './disk/try-read.ts';
import { kitFile, launcherFile } from './launcher-script.ts';
import {
  dependsOnLocalPackage,
  getCourseSpec,
  isSelfReferencing,
  type Manifest,
  readManifest,
} from './package-json.ts';

/** Something that keeps Node or vitest from running a workspace's files as the grader does. */
export interface ProjectProblem {
  readonly message: string;
  readonly fix: string;
}

/** Lists the problems that remain after an update, because only the learner can fix them. */
export function findProjectProblems(dir: string): ProjectProblem[] {
  const manifest = readManifest(dir);
  const problems = manifest
    ? [checkModuleType(manifest), checkKit(dir, manifest)]
    : [describeUnusableManifest(dir)];
  return [...problems, checkTsconfig(dir)].filter((problem) => problem !== null);
}

/** The advice avoids `npx course`, which depends on package.json. */
function describeUnusableManifest(dir: string): ProjectProblem {
  const command = `node ${launcherFile} init .`;
  if (!existsSync(join(dir, 'package.json')))
    return describeMissing('package.json', t('Run this in your workspace: {command}', { command }));
  return {
    message: t("package.json is invalid, so Node and vitest can't find course/kit."),
    fix: t('Fix its JSON or delete it, then run this in your workspace: {command}', { command }),
  };
}

function checkModuleType({ type }: Manifest): ProjectProblem | null {
  if (type === 'module') return null;
  return {
    message:
      type === undefined
        ? t('package.json has no "type", so Node prints a warning when it runs your files.')
        : t('package.json has "type": {type}, so Node can\'t run your files.', {
            type: JSON.stringify(type),
          }),
    fix: t('Run "npm pkg set type=module", and rename any CommonJS files from .js to .cjs.'),
  };
}

function checkKit(dir: string, manifest: Manifest): ProjectProblem | null {
  const spec = getCourseSpec(manifest);
  if (spec !== undefined && !dependsOnLocalPackage(manifest))
    return {
      message: t(
        "package.json depends on course@{spec}, which isn't the package that provides course/kit.",
        { spec },
      ),
      fix: t('Run "npm uninstall course", then "npx course update".'),
    };
  const kit = isSelfReferencing(manifest) ? kitFile : 'node_modules/course/kit.mjs';
  if (existsSync(join(dir, kit))) return null;
  return describeMissing(kit, t('Run "npm install" in your workspace.'));
}

function describeMissing(file: string, fix: string): ProjectProblem {
  return {
    message: t("{file} is missing, so Node and vitest can't find course/kit.", { file }),
    fix,
  };
}

/** Matches the options that change a file's behavior under vitest. The grader ignores them. */
const behaviorOptionPattern =
  /"(?:verbatimModuleSyntax|experimentalDecorators)"\s*:\s*true|"useDefineForClassFields"\s*:\s*false/;

function checkTsconfig(dir: string): ProjectProblem | null {
  const text = removeComments(readIfExists(join(dir, 'tsconfig.json')) ?? '');
  const option = behaviorOptionPattern.exec(text)?.[0];
  // An older target turns off useDefineForClassFields.
  const target =
    !text.includes('"useDefineForClassFields"') &&
    /"target"\s*:\s*"es(?:\d|201\d|202[01])"/i.exec(text)?.[0];
  const found = option ?? target;
  if (!found) return null;
  return {
    message: t(
      'tsconfig.json has {option}, so vitest may run your files differently than the grader does.',
      { option: found },
    ),
    fix: option ? t('Remove that option.') : t('Set it to "{target}".', { target: 'esnext' }),
  };
}
