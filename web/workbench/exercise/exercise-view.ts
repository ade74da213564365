import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { warmUpId } from '../../../content/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import { getExerciseSteps, type Step } from '../../../grader/index.ts';
import {
  exerciseProgress,
  findOpenStep,
  type Outline,
  type Progress,
} from '../../../learner/index.ts';
import {
  adviseAfterHints,
  evaluateBySteps,
  type GraderPort,
  GradingRunner,
  requestHint,
  suggestHintGroup,
} from '../../../presenter/index.ts';
import { markup } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';
import { element } from '../../frame/element.ts';
import { takeCarriedSource } from '../../front/carry-over.ts';
import { fetchJsonAsset } from '../../grading/fetch-json-asset.ts';
import { describeStorageRisk, requestPersistence } from '../../storage/persistence.ts';
import { onAction, render, showMessage } from '../dom.ts';
import { listFailures } from '../editor/failures.ts';
import { showPane } from '../panes.ts';
import type { Route } from '../routes.ts';
import { headlineMarkup } from '../verdict/headline-markup.ts';
import { verdictMarkup } from '../verdict/verdict-markup.ts';
import type { Workbench } from '../workbench.ts';
import { type ClusterPane, mountClusterPane } from './cluster-pane.ts';
import {
  createExerciseState,
  type ExerciseAction,
  type ExerciseState,
  exerciseReducer,
  shouldHoldVerdict,
} from './exercise-state.ts';
import type { ExerciseHtml } from './exercise-text.ts';
import { milestoneProgressMarkup } from './milestone-markup.ts';
import { hintsMarkup, markPassingSteps, openStep, showTask } from './task-pane.ts';
import { createTools } from './tools.ts';

let hasRequestedPersistence = false;

/** Shows an exercise in the task, code and cluster panes, and grades its file on every save. */
export class ExerciseView {
  private state: ExerciseState;
  private readonly cluster: ClusterPane;
  /** The step that the brief is open at. */
  private step: Step | undefined;
  private storageRisk: string | null = null;

  /** Loads the route's exercise and shows it until `signal` is aborted. */
  static async open(route: Route, workbench: Workbench, signal: AbortSignal): Promise<void> {
    const { lang } = document.documentElement;
    const text = await fetchJsonAsset<ExerciseHtml>(`exercises/${route.id}.${lang}.json`);
    if (signal.aborted) return;
    const exercise = workbench.context.exercise(route.id);
    const isCarried = exercise.component === warmUpId && carryOverFunction(exercise, workbench);
    new ExerciseView(exercise, text, route.kind === 'scene', workbench, signal).start();
    if (isCarried) showPane('code');
  }

  private constructor(
    private readonly exercise: Exercise,
    private readonly text: ExerciseHtml,
    private readonly isWatching: boolean,
    private readonly workbench: Workbench,
    private readonly signal: AbortSignal,
  ) {
    const { workspace, progress } = workbench;
    const saved = workspace.isUntouched(exercise.id) ? null : progress.lastVerdict(exercise.id);
    const unsolved = findOpenStep(progress.read(), exercise.id, getExerciseSteps(exercise));
    this.state = createExerciseState(evaluateBySteps(saved, this.course), unsolved?.number);
    this.cluster = mountClusterPane(
      exercise,
      { isWatching, readSource: () => this.readSource(), onSymptom: () => this.render(), signal },
      workbench,
    );
  }

  private get course(): { outline: Outline; progress: Progress } {
    return { outline: this.workbench.outline, progress: this.workbench.progress.read() };
  }

  private readSource(): string {
    const path = this.workbench.workspace.fileOf(this.exercise.id);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  }

  private start(): void {
    const { exercise, workbench, signal } = this;
    const { id } = exercise;
    workbench.progress.savePlace({ screen: 'exercise', id, pane: 'brief' });
    const isNewFile = workbench.editor.show(workbench.workspace.fileOf(id));
    element('exercise').hidden = false;
    showTask(this.text);
    this.render();
    if (isNewFile) this.moveCursorToStep();
    // Don't focus the editor if it's behind another pane, or if that would bring up a keyboard.
    if (matchMedia('(width > 860px) and (not (pointer: coarse))').matches) workbench.editor.focus();
    showPane(this.isWatching ? 'cluster' : 'task');
    this.connectButtons();
    const grader = this.holdUnfinishedVerdicts();
    const gradings = new GradingRunner({ ...workbench, grader }, (action) => this.dispatch(action));
    gradings.watch(id);
    signal.addEventListener('abort', () => {
      gradings.stop();
      render(element('milestone'), null);
    });
  }

  private connectButtons(): void {
    const { exercise, text, workbench } = this;
    const actions = {
      ...createTools(exercise, text, workbench),
      hint: (group: string) => this.showHint(group, false),
      nextHint: (group: string) => this.showHint(group, true),
      closeHints: () => {
        this.dispatch({ type: 'hints-changed', hints: null });
        element('hints').querySelector('button')?.focus();
      },
      goToLine: (line: string) => {
        workbench.editor.goTo({ line: Number(line) });
        workbench.editor.focus();
      },
      goToStep: () => {
        openStep(this.step);
        this.moveCursorToStep();
        workbench.editor.focus();
      },
    };
    onAction(document.body, actions, this.signal);
  }

  /** Wraps the grader so that unfinished typing is neither shown nor counted as an attempt. */
  private holdUnfinishedVerdicts(): GraderPort {
    const { grader, editor, progress, workspace } = this.workbench;
    const watch: GraderPort['watch'] = (id, listener) =>
      grader.watch(id, {
        ...listener,
        early: (record) => {
          if (editor.lastSave === 'auto') return;
          listener.early(record);
          this.cluster.update(record);
        },
        graded: (record) => {
          const isDraft = editor.lastSave === 'auto' && !workspace.isUntouched(id);
          if (isDraft && shouldHoldVerdict(evaluateBySteps(record, this.course), this.state)) {
            progress.saveVerdict(record, 'refresh');
            this.dispatch({ type: 'verdict-held' });
          } else {
            listener.graded(record);
            this.cluster.update(record);
          }
          if (!workspace.isUntouched(id)) void this.protectWork();
          // The stub counts as not started, unless the learner asks for its results.
          else if (editor.lastSave === 'manual')
            this.dispatch({ type: 'graded', exercise: id, record, focusVerdict: true });
        },
      });
    return { ...grader, watch };
  }

  private dispatch(action: ExerciseAction): void {
    if (action.type === 'show-message') showMessage(markup`${action.message}`);
    const before = this.state;
    this.state = exerciseReducer(before, action, this.course);
    if (this.state === before) return;
    this.render();
    const { record, isOutdated, isGrading } = this.state;
    if (!isGrading)
      this.workbench.editor.mark(
        record && !isOutdated && !record.unstartedStep ? listFailures(record) : [],
      );
    if (record?.submission.hash !== before.record?.submission.hash)
      element('verdict').scrollTop = 0;
  }

  private render(): void {
    const { state, exercise, text, storageRisk } = this;
    const step = getExerciseSteps(exercise)[state.stepNumber - 1];
    const symptom = this.cluster.getSymptom();
    const options = { ...this.course, exercise, text, storageRisk, step, symptom };
    render(element('headline'), headlineMarkup(state, options));
    render(element('verdict'), verdictMarkup(state, options));
    const advice = state.hints && adviseAfterHints(exercise.id, text, state.hints, options);
    render(element('hints'), hintsMarkup(text, state.hints, advice, this.findHintGroup(step)));
    render(element('milestone'), milestoneProgressMarkup(options));
    element('code').classList.toggle('grading', state.isGrading);
    element('code').classList.toggle('outdated', state.isOutdated);
    element('run').classList.toggle(
      'primary',
      state.record?.status !== 'passed' || state.isOutdated,
    );
    this.cluster.markIfStale();
    markPassingSteps(state.steps);
    if (step?.number !== this.step?.number) openStep(step);
    this.step = step;
  }

  private findHintGroup(step: Step | undefined): string | undefined {
    const { record } = this.state;
    if (!step) return undefined;
    return record?.tests.length ? suggestHintGroup(this.text, record) : step.groups[0];
  }

  private moveCursorToStep(): void {
    const { workspace, editor } = this.workbench;
    const line = workspace.lineToEdit(this.exercise.id, null, this.step ?? null);
    if (line !== null) editor.goTo({ line });
  }

  private showHint(group: string, wantsMore: boolean): void {
    const { id } = this.exercise;
    const revealed = exerciseProgress(this.course.progress, id).hints[group] ?? 0;
    const hints = requestHint(this.text, { group, revealed }, wantsMore ? this.state.hints : null);
    if (hints.revealed > revealed) this.workbench.progress.saveHint(id, group, hints.revealed);
    this.dispatch({ type: 'hints-changed', hints });
    element('hints').querySelector<HTMLElement>('.hint:last-child')?.focus();
  }

  /** Now that there is work to lose, asks the browser to keep it and warns if it may not. */
  private async protectWork(): Promise<void> {
    // Firefox shows a prompt, so ask only once and don't wait for the answer.
    if (!hasRequestedPersistence) void requestPersistence();
    hasRequestedPersistence = true;
    this.storageRisk = await describeStorageRisk();
    element('storage-risk').hidden = this.storageRisk === null;
    if (!this.signal.aborted) this.render();
  }
}

/** Starts the warm-up from the function that the visitor wrote on the front page, if any. */
function carryOverFunction({ id }: Exercise, { workspace }: Workbench): boolean {
  // Take it either way, or it would come back after a reset.
  const source = takeCarriedSource(readFileSync(workspace.fileOf(id), 'utf8'));
  if (!source || !workspace.isUntouched(id)) return false;
  writeFileSync(workspace.fileOf(id), source);
  showMessage(
    markup`${t('The function that you wrote on the front page is already in the editor.')}`,
  );
  return true;
}
