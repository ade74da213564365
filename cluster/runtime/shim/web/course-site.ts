import type { Site } from './site.ts';

/**
 * Responds with the Pod's name, its image and the request line. `/status/503` returns that status,
 * and `/busy/200` burns 200 ms of CPU first.
 */
export const courseSite: Site = ({ method, url = '/' }, { name, image }) => {
  const status = Number(/^\/status\/([2-5]\d\d)$/.exec(url)?.[1] ?? 200);
  burnCpu(Number(/^\/busy\/(\d{1,3})$/.exec(url)?.[1] ?? 0));
  return { status, body: `${name} (${image}) answers ${method} ${url}\n` };
};

/**
 * Keeps a CPU busy. It measures CPU time instead of wall time, so other processes don't affect the
 * amount of work.
 */
export function burnCpu(ms: number): void {
  const start = process.cpuUsage();
  for (let usedMicros = 0; usedMicros < ms * 1000;) {
    const { user, system } = process.cpuUsage(start);
    usedMicros = user + system;
  }
}
