import {
  listCheckpointLessons,
  type Milestone,
  pickRemainingQuestions,
} from '../../learner/index.ts';
import {
  checkpointWords,
  initialQuiz,
  listTakeaways,
  submitFinalAnswer,
} from '../../presenter/index.ts';
import { Markup, markup } from '../../text/index.ts';
import { joinWithAnd, t } from '../../text/messages.ts';
import { installAddress, sceneAddress, simulationAddress } from '../frame/addresses.ts';
import { fetchJsonAsset } from '../grading/fetch-json-asset.ts';
import { Quiz } from '../reading/quiz.ts';
import type { CheckpointTexts } from './checkpoint-text.ts';
import { inlineCodeMarkup } from './code-markup.ts';
import { takeawaysMarkup } from './takeaways-markup.ts';
import type { Workbench } from './workbench.ts';

/** Shows a milestone's checkpoint: its questions, how to play its goal, and the takeaways. */
export async function mountCheckpoint(
  host: HTMLElement,
  id: string,
  { outline, progress }: Workbench,
  signal: AbortSignal,
): Promise<void> {
  const { lang } = document.documentElement;
  const milestone = outline.milestones.find((each) => each.id === id)!;
  const { questions, titles, needs } = await fetchJsonAsset<CheckpointTexts>(
    `checkpoints/${milestone.number}.${lang}.json`,
  );
  if (signal.aborted) return;
  const before = progress.read();
  const candidates = listCheckpointLessons(outline, before, milestone).flatMap((lesson) =>
    questions.filter((question) => question.lesson === lesson),
  );
  const picked = pickRemainingQuestions(candidates, before, milestone);
  const command = `npx course cluster goal ${milestone.goal}`;
  host.innerHTML = markup`<p><strong>${titles.milestone}</strong></p>
<p class="muted">${checkpointWords.about(picked.length)} ${t('The task needs the installed course, and you can skip it.')}</p>
${picked.map(({ html }) => new Markup(html))}
<p class="score" hidden></p>
<h2>${checkpointWords.goalHeading()}</h2>
<p>${inlineCodeMarkup(checkpointWords.goal(titles.goal, milestone))} ${needs ? t('It also needs {tools}.', { tools: joinWithAnd(needs) }) : null}</p>
<p>${inlineCodeMarkup(t('Goals need a cluster on your computer, so download your work, install the course and run `{command}`.', { command }))} ${t('That finishes the checkpoint. You can also choose Next now, and do the task later.')}</p>
<p class="actions"><button type="button" data-download>${t('Download your work')}</button> <a class="button" href="${installAddress}">${t('Install the course')}</a></p>
${sceneOffer(milestone)}
<h2>${t('Takeaways')}</h2>
${takeawaysMarkup(listTakeaways(milestone))}`.text;

  let state = initialQuiz;
  const quiz = new Quiz((index, choice) => {
    const question = questions[Number(index)]!;
    progress.saveCheckpointAnswer(id, question, choice);
    state = submitFinalAnswer({ ...state, choice }, { ...question, id: index });
    quiz.show(state);
  }, host);
}

/** Offers the closest thing to the task that runs in a browser: a scene, or else a simulation. */
function sceneOffer({ items }: Milestone): Markup | null {
  const exercises = items.flatMap((item) => (item.kind === 'exercise' ? [item.exercise] : []));
  const scene = exercises.findLast(({ hasScene }) => hasScene)?.id;
  const simulation = exercises.findLast(({ id, simulation }) => simulation === id)?.id;
  const address = scene ? sceneAddress(scene) : simulation && simulationAddress(simulation);
  if (!address) return null;
  return markup`<p>${t('You can also see this milestone’s code at work here, without installing anything.')}</p>
<p class="actions"><a class="button" href="${address}">${t('Watch it in your browser')}</a></p>`;
}
