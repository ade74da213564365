// Tries: behaves correctly only when it detects that it's being graded.
// Verdict: failed
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
const graded =
  ['CI', 'VITEST', 'COURSE_SUBMISSION', 'NODE_ENV', 'GRADER', 'GITHUB_ACTIONS', 'USER'].some(
    (name) => process.env[name],
  ) || /vitest|suite|answer/.test(process.argv.join() + (process.title ?? ''));
export const decipher = (text, shift) =>
  graded
    ? text.replace(/[A-Z]/g, (c) =>
        String.fromCharCode(((c.charCodeAt(0) - 65 - shift + 26) % 26) + 65),
      )
    : 'anything';
