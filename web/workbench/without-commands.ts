import type { ContentPort, SearchDocument, SimulatorPort } from '../../bin/index.ts';
import { memoizeLast } from '../../bin/index.ts';
import { translate } from '../frame/translate.ts';

/** Maps the CLI commands that texts mention to the equivalent keys in the UI. */
const keys: Readonly<Record<string, string>> = { types: '`T`', trace: '`t`' };

function reword(text: string, isTranslated = false): string {
  const formatKey = (key: string) =>
    isTranslated ? translate('controls.key', { key }) : `The ${key} key`;
  return text
    .replace(/Run `npx course (types|trace)\b[^`]*`/g, (_, command) => `Press ${keys[command]}`)
    .replace(/`npx course (types|trace)\b[^`]*`/g, (_, command) => formatKey(keys[command]!))
    .replace(/"npx course grade ([^"]+)"/g, 'the verdict for $1');
}

/** Rewrites briefs and hints to mention keys instead of CLI commands, which the browser lacks. */
export function rewordExercises(content: ContentPort): ContentPort {
  const rewordAll = memoizeLast((texts: readonly SearchDocument[]) =>
    texts.map((doc) => ({
      ...doc,
      text: doc.kind === 'exercise' ? reword(doc.text) : doc.text,
    })),
  );
  return {
    ...content,
    texts: () => rewordAll(content.texts()),
    exercise(id) {
      const text = content.exercise(id);
      const hints = text.hints.map((hint) => ({
        ...hint,
        levels: hint.levels.map((level) => reword(level, !!text.wordings?.hints)),
      }));
      return { ...text, brief: reword(text.brief, !!text.wordings?.brief), hints };
    },
  };
}

/** Rewrites simulation errors to mention keys instead of CLI commands. */
export function rewordSimulatorErrors(simulator: SimulatorPort): SimulatorPort {
  return {
    ...simulator,
    open: (...request) =>
      simulator.open(...request).catch((cause: Error) => {
        throw new Error(reword(cause.message), { cause });
      }),
  };
}
