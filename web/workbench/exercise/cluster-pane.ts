import type { Exercise } from '../../../exercises/index.ts';
import type { ResultRecord } from '../../../grader/index.ts';
import { PreviewRenderer, startsWithPreview } from '../../../presenter/index.ts';
import { markup } from '../../../text/index.ts';
import { joinSentences, msg, t } from '../../../text/messages.ts';
import { element } from '../../frame/element.ts';
import { FrameView } from '../../picture/frame-view.ts';
import { mountScene, placeholderMarkup } from '../scene-view.ts';
import { mountLearnerSimulation } from '../simulation-view.ts';
import type { Workbench } from '../workbench.ts';

/** The pane next to the editor that shows the exercise's code at work. */
export interface ClusterPane {
  /** Runs the file that was just graded, unless it's already the one on screen. */
  update(record: ResultRecord): void;
  /** Says so if the picture comes from other code than the file has now. */
  markIfStale(): void;
  /** Returns what went wrong in the scene for lack of the next step, unless the file has changed. */
  getSymptom(): string | undefined;
}

interface PaneOptions {
  /** Whether the scene plays in an enlarged pane. */
  readonly isWatching: boolean;
  /** Returns the current text of the exercise's file. */
  readonly readSource: () => string;
  /** Called when the result of `getSymptom` changes. */
  readonly onSymptom: () => void;
  readonly signal: AbortSignal;
}

type Run = (record: ResultRecord, isFirst: boolean) => void;

/**
 * Fills the pane with the exercise's preview, scene or simulation, in that order of preference, and
 * hides it if there is none.
 */
export function mountClusterPane(
  exercise: Exercise,
  { isWatching, readSource, onSymptom, signal }: PaneOptions,
  workbench: Workbench,
): ClusterPane {
  const { id, hasScene, simulation } = exercise;
  const pane = element('cluster');
  pane.hidden = !hasScene && !simulation;
  element('exercise').classList.toggle('watching', isWatching);
  const enlarged = hasScene ? `scene/${id}` : `simulation/${simulation}`;
  pane.innerHTML =
    markup`<div class="bar"><h2>${hasScene ? t('Your code in action') : t('Simulation')}</h2>
<a href="#${isWatching ? id : enlarged}">${t(isWatching ? msg('Back to the task') : startsWithPreview(id) ? msg('Watch it run') : msg('Enlarge'))}</a></div>
<p class="stale-note"></p><div class="pane-body" tabindex="0"></div>`.text;
  const host = pane.lastElementChild as HTMLElement;
  const note = host.previousElementSibling!;
  /** The learner's code that the picture comes from, if any. */
  let shownSource: string | undefined;
  /** The code of a picture that's still being computed. */
  let pendingSource: string | undefined;
  let lastVerdict: string | undefined;
  let symptom: string | undefined;
  const run = mount();
  return {
    update(record) {
      const verdict = `${record.submission.hash} ${record.status === 'passed'}`;
      if (verdict === lastVerdict) return;
      run?.(record, lastVerdict === undefined);
      lastVerdict = verdict;
      markIfStale();
    },
    markIfStale,
    getSymptom: () => (shownSource === readSource() ? symptom : undefined),
  };

  function markIfStale(): void {
    const source = readSource();
    if (shownSource === undefined || shownSource === source) note.textContent = '';
    else if (pendingSource === source) note.textContent = t('Updating …');
    else note.textContent = t('This shows an earlier version of your code.');
  }

  function mount(): Run | undefined {
    if (startsWithPreview(id) && !isWatching) {
      const showPreview = mountPreview(host, id, workbench);
      return async () => {
        const source = readSource();
        pendingSource = source;
        await showPreview();
        if (pendingSource === source) shownSource = source;
        markIfStale();
      };
    }
    if (hasScene) {
      const scene = mountScene(host, id, workbench, signal, (found) => {
        // After a save in the meantime, the scene may have read either version.
        if (shownSource === readSource()) symptom = found;
        onSymptom();
      });
      return (verdict, isFirst) => {
        symptom = undefined;
        shownSource = readSource();
        // Nothing moves next to the brief until the learner has written something.
        scene.run({ autoplay: isWatching || !isFirst, verdict });
      };
    }
    if (!simulation) return undefined;
    const onRun = (learnerParts: readonly string[]) => {
      shownSource = learnerParts.includes(id) ? readSource() : undefined;
      markIfStale();
    };
    let restart: (() => void) | undefined;
    return ({ status }) => {
      if (status === 'passed') restart?.();
      restart ??= mountLearnerSimulation(host, simulation, workbench, signal, { onRun });
    };
  }
}

/** Shows where the learner's code puts the Pods, as a single picture, on each call. */
function mountPreview(host: HTMLElement, id: string, workbench: Workbench): () => Promise<void> {
  host.innerHTML =
    markup`<div class="stage">${placeholderMarkup}</div><p class="caption"></p>`.text;
  const stage = host.querySelector<HTMLElement>('.stage')!;
  const view = new FrameView(stage);
  const previews = new PreviewRenderer(workbench, (action) => {
    if (action.type !== 'preview-ready') return;
    const { moment } = action;
    stage.hidden = !moment?.picture.length;
    if (moment) view.show(moment);
    host.lastElementChild!.textContent = moment
      ? joinSentences(moment.sentences)
      : t('The cluster will be back as soon as your code runs.');
  });
  return () => previews.render(id);
}
