import type { ContentPort, SearchDocument, SimulatorPort } from '../../bin/index.ts';
import { memoizeLast } from '../../bin/index.ts';
import { translate } from '../frame/translate.ts';

/** Commands that texts name, and the keys that do the same on the screens. */
const keys: Readonly<Record<string, string>> = { types: '`T`', trace: '`t`' };

function reword(text: string, isTranslated = false): string {
  const nameKey = (key: string) =>
    isTranslated ? translate('controls.key', { key }) : `The ${key} key`;
  return text
    .replace(/Run `npx course (types|trace)\b[^`]*`/g, (_, command) => `Press ${keys[command]}`)
    .replace(/`npx course (types|trace)\b[^`]*`/g, (_, command) => nameKey(keys[command]!))
    .replace(/"npx course grade ([^"]+)"/g, 'the verdict for $1');
}

/** Briefs and hints name keys in the place of commands. */
export function rewordExercises(content: ContentPort): ContentPort {
  const rewordAll = memoizeLast((texts: readonly SearchDocument[]) =>
    texts.map((each) => ({
      ...each,
      text: each.kind === 'exercise' ? reword(each.text) : each.text,
    })),
  );
  return {
    ...content,
    texts: () => rewordAll(content.texts()),
    exercise(id) {
      const text = content.exercise(id);
      const hints = text.hints.map((hint) => ({
        ...hint,
        rungs: hint.rungs.map((rung) => reword(rung, !!text.wordings?.hints)),
      }));
      return { ...text, brief: reword(text.brief, !!text.wordings?.brief), hints };
    },
  };
}

/** The same for the reason why a simulation cannot be played. */
export function rewordRefusals(simulator: SimulatorPort): SimulatorPort {
  return {
    ...simulator,
    open: (...request) =>
      simulator.open(...request).catch((cause: Error) => {
        throw new Error(reword(cause.message), { cause });
      }),
  };
}
