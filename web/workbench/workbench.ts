import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { buildOutline, type Outline } from '../../learner/index.ts';
import {
  createGraderPort,
  createProgressPort,
  createSimulatorPort,
  createWorkspacePort,
  LearnerContext,
  type SharedPorts,
  systemClock,
} from '../../presenter/index.ts';
import { element } from '../frame/element.ts';
import { CrashMarker } from '../storage/crash-marker.ts';
import { updateStubs } from '../storage/update-stubs.ts';
import { withReadingEvents } from '../storage/with-reading-events.ts';
import { pauseGradingAfterCrash } from './after-crash.ts';
import { Editor } from './editor/editor.ts';
import { translateTitle } from './translate-title.ts';

/** What the workbench's views share. The ports are the ones that a front end uses. */
export interface Workbench extends SharedPorts {
  readonly context: LearnerContext;
  readonly outline: Outline;
  readonly editor: Editor;
  /** Describes anything that was repaired or updated while the workspace was opened. */
  readonly notice: string | null;
}

/** Opens the learner's workspace, creating it on the first visit. */
export function createWorkbench(): Workbench {
  const crashMarker = new CrashMarker();
  const catalog = readCatalog(courseRoot);
  const lessons = JSON.parse(readFileSync(join(courseRoot, 'lessons/heads.json'), 'utf8'));
  const outline = buildOutline(lessons, catalog.map(translateTitle));
  const context = new LearnerContext({ catalog, outline }, undefined);
  if (!context.hasWorkspace) context.create();
  const updateNotice = updateStubs(context);
  const editor = new Editor(
    () => element('run').focus(),
    (draft) => crashMarker.saveDraft(draft),
  );
  const ports = {
    grader: createGraderPort(context),
    progress: withReadingEvents(createProgressPort(context), context),
    simulator: createSimulatorPort(context),
    workspace: createWorkspacePort(context),
  };
  return {
    ...ports,
    grader: pauseGradingAfterCrash(crashMarker, editor, ports),
    context,
    outline,
    editor,
    notice: ports.workspace.notice() ?? updateNotice,
    log: { path: 'the browser console', write: console.warn },
    clock: systemClock,
  };
}
