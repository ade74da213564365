import type { Exercise } from '../../../exercises/index.ts';
import {
  type DiffLine,
  hasPassingVersionToRestore,
  type ResetTarget,
} from '../../../presenter/index.ts';
import { Markup, markup } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';
import { element } from '../../frame/element.ts';
import { highlightCode } from '../code-markup.ts';
import { actionButton, showDialog } from '../dom.ts';
import { valuesMarkup } from '../verdict/values-markup.ts';
import type { Workbench } from '../workbench.ts';
import type { ExerciseHtml } from './exercise-text.ts';
import { showKitTypes } from './kit-types-dialog.ts';

/** Returns the handlers for the exercise's buttons that open a dialog, and for those inside it. */
export function createTools(
  exercise: Exercise,
  text: ExerciseHtml,
  workbench: Workbench,
): Record<string, (value: string) => unknown> {
  const { id } = exercise;
  const { workspace, progress, grader } = workbench;
  return {
    types: () => showKitTypes(exercise),
    changes: () =>
      showDialog(t('Your changes to the stub'), diffMarkup(workspace.diff(id, 'stub'))),
    compare: () =>
      showDialog(
        t('Your file compared with the solution'),
        diffMarkup(workspace.diff(id, 'reference')),
      ),
    guide: () => showDialog(t('tools::A guide to the real code'), new Markup(text.guide!)),
    solution() {
      progress.saveSolutionSeen(id);
      showDialog(t('Reference solution'), highlightCode(workspace.solution(id)));
    },
    reset: () => showDialog(t('Reset this exercise?'), resetMarkup(exercise, workbench)),
    resetTo: (choice) => reviewAndReset(id, resetChoices[choice as ResetChoice], workbench),
    async trace(test) {
      const body = showDialog(
        t('The test, step by step'),
        markup`<div>${t('Replaying the test …')}</div>`,
      );
      const host = body.firstElementChild!;
      const trace = await grader.trace(id, test);
      host.innerHTML = trace
        ? markup`<h3>${trace.test.name}</h3><ol class="trace">${trace.steps.map((step) => markup`<li>${step}</li>`)}</ol>
<div class="failure"><p>${trace.test.message}</p>${valuesMarkup(trace.test)}</div>`.text
        : markup`${t('That test no longer fails.')}`.text;
    },
  };
}

const resetChoices = {
  passing: { target: { version: 'passing' }, label: msg('Restore the last passing version') },
  stub: { target: 'stub', label: msg('Reset to the stub') },
  undo: { target: 'undo', label: msg('Undo the last reset') },
} as const;

type ResetChoice = keyof typeof resetChoices;

function resetMarkup(exercise: Exercise, { context, workspace }: Workbench): Markup {
  const button = (choice: ResetChoice) =>
    actionButton('resetTo', resetChoices[choice].label, choice);
  const hasPassing = hasPassingVersionToRestore(context.requiredSession.workspace, exercise);
  return markup`<p>${t('This replaces your file. Your current code is saved first, and you can get it back from this dialog.')}</p>
<div class="actions">${hasPassing && button('passing')}${button('stub')}${workspace.canUndo(exercise.id) && button('undo')}</div>`;
}

/** Replaces the files, but asks first if the review has warnings. Closing the dialog cancels. */
async function reviewAndReset(
  id: string,
  { target, label }: { target: ResetTarget; label: string },
  { editor, grader, workspace }: Workbench,
): Promise<void> {
  const dialog = element<HTMLDialogElement>('dialog');
  const title = t(label);
  editor.save();
  const form = showCancelableDialog(
    title,
    markup`<p role="status">${t('Checking what this would change …')}</p>`,
  );
  // The learner may have closed the dialog, and even opened another one.
  const isWanted = () => dialog.open && form.isConnected;
  const warnings = await grader.reviewReset(id, target).catch((error: Error) => {
    if (isWanted()) dialog.close();
    throw error;
  });
  if (!isWanted()) return;
  if (warnings.length > 0 && !(await confirmWarnings(title, warnings))) return;
  dialog.close();
  workspace.reset(id, target);
}

/** Resolves to whether the learner accepted the warnings. */
function confirmWarnings(title: string, warnings: readonly string[]): Promise<boolean> {
  const form = showCancelableDialog(
    title,
    markup`<div role="alert"><ul>${warnings.map((warning) => markup`<li>${warning}</li>`)}</ul>
<p>${t('Continue anyway? Your current files are saved first.')}</p></div>`,
    markup`<button type="button" name="accept">${title}</button>`,
  );
  return new Promise((resolve) => {
    // The second click of a double click was aimed at the previous dialog.
    form.querySelector<HTMLElement>('[name=accept]')!.onclick = ({ detail }) =>
      detail < 2 && resolve(true);
    element('dialog').addEventListener('close', () => resolve(false), { once: true });
  });
}

/** Shows a dialog with the focus on Cancel, so that Enter is never a yes. Returns its form. */
function showCancelableDialog(
  title: string,
  content: Markup,
  button: Markup | null = null,
): HTMLFormElement {
  const form = showDialog(
    title,
    markup`${content}<form method="dialog" class="actions"><button class="primary">${t('Cancel')}</button>${button}</form>`,
  ).querySelector('form')!;
  form.querySelector('button')!.focus();
  return form;
}

const diffPrefixes = { same: '  ', added: '+ ', removed: '- ', 'hunk-header': '' } as const;

function diffMarkup(lines: readonly DiffLine[]): Markup {
  if (lines.every(({ kind }) => kind === 'same'))
    return markup`<p>${t('There are no differences.')}</p>`;
  const rows = lines.map(
    ({ kind, text }) => markup`<span class="${kind}">${diffPrefixes[kind]}${text}\n</span>`,
  );
  return markup`<p class="muted">${t('Lines marked + are only in your file. Lines marked − are only in the other one.')}</p><pre class="diff">${rows}</pre>`;
}
