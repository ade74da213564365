import { isEndingDue } from '../../../presenter/index.ts';
import type { Ports } from '../ports.ts';
import type { ScreenContext, Size } from './screen-context.ts';

/** The display settings of a session. */
export interface SessionSettings {
  readonly size: Size;
  /** Whether inline code keeps its backticks, because no color sets it apart. */
  readonly showBackticks: boolean;
  /** Whether a screen reader is in use. */
  readonly screenReader: boolean;
  /** Whether animation and autoplay are disabled. */
  readonly reducedMotion: boolean;
  /** Whether the terminal reports mouse events. */
  readonly mouse?: boolean;
}

/** Creates the initial context for the screens. */
export function createScreenContext(ports: Ports, settings: SessionSettings): ScreenContext {
  const { cluster, content, progress, simulator, workspace, editor } = ports;
  const outline = content.outline();
  const initialProgress = progress.read();
  return {
    ...settings,
    outline,
    goals: [],
    progress: initialProgress,
    verdictOf: ({ id }) => progress.lastVerdict(id),
    savedRuns: {},
    completed: isEndingDue(outline, initialProgress) ? { component: null } : null,
    notices: [],
    conformanceScore: cluster.score(),
    workspace: workspace.path,
    ...(!workspace.exists() && { earlierWork: workspace.earlierWork() }),
    cd: workspace.cd,
    goalShellCommand: () => ports.goals.shellCommand(),
    goalObstacle: () => ports.goals.describeObstacle(),
    hasPanes: ports.goals.hasPanes,
    editor: () => editor.name,
    highlight: null,
    definition: (term) => content.definition(term),
    partsOf: (simulation) => simulator.parts(simulation),
    documents: () => content.texts(),
    kitTypes: () => content.kitTypes(),
    kitImports: (exercise) => content.kitImports(exercise),
    pathOf: (file) => workspace.pathOf(file),
  };
}
