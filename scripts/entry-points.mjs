// @ts-check
// The programs that the build writes to dist/. Each group is one esbuild run, and maps a program's
// name to its source.

export const entryPoints = {
  cli: { course: 'bin/course.ts' },
  workers: {
    'suite-thread': 'grader/engine/thread/main.ts',
    'play-thread': 'grader/simulation/play-thread.ts',
    'call-thread': 'grader/calls/call-thread.ts',
    'nftables-namespace': 'cluster/nftables/namespace/main.ts',
    'cluster-program': 'bin/cluster-program.ts',
    'symptom-program': 'bin/symptom-program.ts',
    'lane-process': 'classroom/results/grading/grading-process-main.ts',
    'project-judge': 'cluster/goals/concierge/class/main.ts',
    'code-pages': 'classroom/inputs/tables/code-pages.ts',
  },
  sandboxes: {
    box: 'grader/boundary/sandbox.ts',
    'debug-box': 'grader/boundary/debug/sandbox.ts',
    'project-launcher': 'cluster/goals/concierge/class/launcher.ts',
  },
  markingPage: { 'marking-page': 'classroom/commands/marking/page/main.ts' },
  pod: { pod: 'cluster/runtime/shim/main.ts' },
};
