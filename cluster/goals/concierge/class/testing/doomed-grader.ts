// Grades a project whose `run` is the first argument, for tests that need a process to kill.
import { gradeProject } from '../../../../../grader/project/grade-project.ts';

const files = new Map([['run', Buffer.from(process.argv[2]!)]]);
const { record } = await gradeProject({ files, packagesDir: '/nonexistent/concierge' });
console.log(record.tests[0]!.message || record.problem?.message);
