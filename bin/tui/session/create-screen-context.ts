import { nextStep } from '../../../learner/index.ts';
import type { Ports } from '../ports.ts';
import type { ScreenContext, SessionSettings } from './screen-context.ts';

/** Creates the initial context for the screens. */
export function createScreenContext(ports: Ports, settings: SessionSettings): ScreenContext {
  const { cluster, content, progress, simulator, workspace, editor } = ports;
  const outline = content.outline();
  const initialProgress = progress.read();
  const mayShowGoal =
    initialProgress.place.inCheckpoint || nextStep(outline, initialProgress)?.kind === 'goal';
  return {
    ...settings,
    outline,
    // Goals load after the first frame, unless it may have to show one.
    goals: mayShowGoal ? content.goals() : [],
    progress: initialProgress,
    startedAt: ports.clock.now(),
    verdictOf: ({ id }) => progress.lastVerdict(id),
    savedRuns: {},
    completed: null,
    notices: [],
    conformanceScore: cluster.score(),
    workspace: workspace.path,
    ...(!workspace.exists() && { earlierWork: workspace.earlierWork() }),
    cd: workspace.cd,
    goalObstacle: (goal) => ports.goals.describeObstacle(goal),
    hasPanes: ports.goals.hasPanes,
    editor: () => editor.name,
    editorInTerminal: () => editor.inTerminal,
    firstExercise: ports.firstExercise,
    recapLessons: ports.recapLessons,
    highlight: null,
    definition: (term) => content.definition(term),
    partsOf: (simulation) => simulator.parts(simulation),
    documents: () => content.texts(),
    kitTypes: () => content.kitTypes(),
    kitImports: (exercise) => content.kitImports(exercise),
    pathOf: (file) => workspace.pathOf(file),
  };
}
