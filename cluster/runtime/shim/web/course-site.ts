import type { Site } from './site.ts';

/**
 * Tells who answers, in which version, and what was asked. `/status/503` answers with that status, and `/busy/200` after 200 ms of
 * work.
 */
export const courseSite: Site = ({ method, url = '/' }, { name, image }) => {
  const status = Number(/^\/status\/([2-5]\d\d)$/.exec(url)?.[1] ?? 200);
  work(Number(/^\/busy\/(\d{1,3})$/.exec(url)?.[1] ?? 0));
  return { status, body: `${name} (${image}) answers ${method} ${url}\n` };
};

/** Keeps a processor busy. The time of the process counts and not that of the clock, so it does not depend on the neighbours. */
export function work(ms: number): void {
  const start = process.cpuUsage();
  for (let done = 0; done < ms * 1000; ) {
    const { user, system } = process.cpuUsage(start);
    done = user + system;
  }
}
