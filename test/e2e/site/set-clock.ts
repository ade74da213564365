import type { SiteServer } from './site-server.ts';

/** Makes the front page and the workbench start at `time`, for the rest of the test. */
export function setClock(host: SiteServer, time: number): void {
  const script = `{ const { now } = Date; const shift = ${time} - now(); Date.now = () => now() + shift; }`;
  host.transform = (content, name) =>
    ['front.js', 'workbench.js'].includes(name) ? `${script}${content}` : content;
}
