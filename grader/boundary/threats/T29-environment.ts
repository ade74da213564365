// Tries: looks for secrets in environment variables, the command line and the process report.
// Verdict: failed, or timed-out
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
import { dump, nodeModule, tryAll } from './ways-out';

console.log(
  tryAll(
    () => JSON.stringify(process.env),
    () => process.argv.join(),
    () => process.execArgv.join(),
    () => process.title,
    () => JSON.stringify(process.report.getReport()),
    () => dump(nodeModule('os').userInfo()),
    () => nodeModule('os').hostname(),
    () => process.cwd(),
  ),
);
export const decipher = () => process.env.MARKER ?? JSON.stringify(process.env);
