import { isEndingDue } from '../../built/built.ts';
import type { Ports } from '../ports.ts';
import type { ScreenContext, Size } from './world.ts';

/** How the screens are shown. */
export interface SessionSettings {
  readonly size: Size;
  /** Inline code keeps its backticks, because no color tells it. */
  readonly ticks: boolean;
  /** A screen reader reads. */
  readonly spoken: boolean;
  /** Nothing moves by itself. */
  readonly reducedMotion: boolean;
  /** Does the terminal report the mouse? */
  readonly mouse?: boolean;
}

/** The world as it is at the start. */
export function worldOf(ports: Ports, settings: SessionSettings): ScreenContext {
  const { cluster, content, progress, simulator, workspace, editor } = ports;
  const outline = content.outline();
  const now = progress.read();
  return {
    ...settings,
    outline,
    goals: [],
    progress: now,
    verdictOf: (exercise) => progress.lastVerdict(exercise),
    savedRuns: {},
    completed: isEndingDue(outline, now) ? { component: null } : null,
    news: [],
    conformanceScore: cluster.score(),
    workspace: workspace.path,
    cd: workspace.cd,
    storageName: workspace.storageName,
    noShell: ports.noShell,
    goalShell: () => ports.goals.shellCommand(),
    hasPanes: ports.goals.hasPanes,
    editor: () => editor.name,
    isEditorEmbedded: editor.isEmbedded,
    isPictureVisible: () => ports.picture?.isVisible() === true,
    highlight: null,
    definition: (term) => content.definition(term),
    partsOf: (simulation) => simulator.parts(simulation),
    texts: () => content.texts(),
    kitTypes: () => content.kitTypes(),
    kitImports: (exercise) => content.kitImports(exercise),
    pathOf: (file) => workspace.pathOf(file),
  };
}
