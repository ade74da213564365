import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { closest } from 'fastest-levenshtein';
import { type Exercise, publicFiles, readCatalog } from '../../exercises/index.ts';
import { courseRoot, kitTypes } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import {
  findExercise,
  type KitType,
  type KitTypes,
  listKitImports,
  readKitTypes,
  searchKit,
} from '../../presenter/index.ts';
import { type Line, line, renderLines } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { renderDeclaration, renderTypeList } from '../kit-types/render-types.ts';
import { openSessionToRead } from '../session.ts';
import { findDefaultExercise } from '../status.ts';
import { getPageStyle, printColored, printJson } from '../terminal.ts';

interface TypesOptions {
  readonly json?: boolean;
  readonly workspace?: string;
}

/** Prints a declaration from the kit, or lists an exercise stub's imports. Throws UsageError. */
export async function types(name: string | undefined, options: TypesOptions): Promise<void> {
  const kit = readKitTypes(kitTypes);
  const type = name === undefined ? undefined : kit.get(name);
  if (type) return options.json ? printJson(type) : printType(type, kit);
  const exercise =
    name === undefined
      ? await findDefaultExercise(await openSessionToRead(options.workspace))
      : findExerciseOrSuggestType(name, kit);
  const stub = readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  const imports = listKitImports(stub).map((each) => kit.get(each)!);
  if (options.json) return printJson({ exercise: exercise.id, imports });
  print(formatTypeList(t('{file} imports from course/kit:', { file: exercise.file }), imports));
}

function findExerciseOrSuggestType(name: string, kit: KitTypes): Exercise {
  const catalog = readCatalog(courseRoot);
  if (/[\\/]|\.ts$/.test(name) || catalog.some(({ id }) => id.endsWith(`/${name}`)))
    return findExercise(catalog, name);
  const matches = searchKit(kit, name).slice(0, 5);
  const suggestion = matches.length > 0 ? matches.join(', ') : closest(name, [...kit.keys()]);
  throw new UsageError(
    t('course/kit doesn\'t export "{name}".', { name }),
    t('Did you mean {suggestion}? Run "npx course types <exercise>" to list a stub\'s imports.', {
      suggestion,
    }),
  );
}

function printType(type: KitType, kit: KitTypes): void {
  const used = type.uses.map((name) => kit.get(name)!);
  const related = used.length > 0 ? [[], ...formatTypeList(t('Related types:'), used)] : [];
  print([...renderDeclaration(type, getPageStyle().width), ...related]);
}

/** Formats a list of types, followed by the command that shows one of them. */
function formatTypeList(heading: string, listed: readonly KitType[]): Line[] {
  const [first] = listed;
  if (!first) return [line(`${heading} ${t('imports::nothing')}`)];
  const lines = renderTypeList(heading, listed, getPageStyle().width);
  return [
    ...lines,
    [],
    line(t('To see one of them: npx course types {name}', { name: first.name })),
  ];
}

function print(lines: readonly Line[]): void {
  printColored(renderLines(lines, getPageStyle()));
}
