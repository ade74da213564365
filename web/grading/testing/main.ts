// A test entry point that exposes the site's grader and simulator without the UI.
import { loadCourseFolder } from '../../workbench/course-folder.ts';

await loadCourseFolder();
Object.assign(globalThis, { probe: await import('./probe.ts') });
