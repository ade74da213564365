import { sum } from '../../../platform/index.ts';
import { type Markup, markup } from '../../../text/index.ts';

export interface PageOptions {
  readonly script?: string;
  /** Extra CSS, appended to the default style. */
  readonly style?: string;
  /** Allows the script to send requests to the server that served the page. */
  readonly allowsFetch?: boolean;
}

/**
 * Renders a self-contained HTML page. It loads no external files, fonts or scripts, so it works
 * offline and can't leak data.
 */
export function renderPage(title: string, body: Markup, options: PageOptions = {}): string {
  const { script = '', style: extraStyle = '', allowsFetch = false } = options;
  const policy = `default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'${allowsFetch ? "; connect-src 'self'" : ''}`;
  const head = markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<link rel="icon" href="data:,">
<title>${title}</title>
`.text;
  const scriptTag = script ? `<script>${script}</script>\n` : '';
  return `${head}<style>${style}${extraStyle}</style>\n</head>\n<body>\n${body.text}\n${scriptTag}</body>\n</html>\n`;
}

/** Renders a row of large figures, each above its label. */
export function renderStats(stats: readonly (readonly [string, string | number])[]): Markup {
  return markup`<ul class="facts">${stats.map(([name, value]) => markup`<li><b>${value}</b>${name}</li>`)}</ul>`;
}

/** Formats the mean of the known values with one decimal, or a dash if there are none. */
export function formatMean(values: readonly (number | null)[], unit = ''): string {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? '–' : `${(sum(known) / known.length).toFixed(1)}${unit}`;
}

const style = `
:root { color-scheme: light dark; --ink: #1b1f24; --quiet: #57606a; --paper: #fff; --line: #d0d7de; --soft: #f6f8fa; --good: #1a6f37; --bad: #b42318; --warn: #8a5a00; --bar: #2f6feb; }
@media (prefers-color-scheme: dark) { :root { --ink: #e6edf3; --quiet: #9da7b1; --paper: #0d1117; --line: #30363d; --soft: #161b22; --good: #57c274; --bad: #ff8a80; --warn: #e3b341; --bar: #6ea0ff; } }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 2rem 1.25rem 4rem; max-width: 76rem; font: 16px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); }
h1 { font-size: 1.6rem; margin: 0 0 .25rem; } h2 { font-size: 1.15rem; margin: 2.25rem 0 .5rem; }
p { margin: .4rem 0; max-width: 46rem; } .quiet { color: var(--quiet); } .good { color: var(--good); } .bad { color: var(--bad); } .warn { color: var(--warn); }
a { color: inherit; text-underline-offset: .15em; }
.scroll { overflow-x: auto; border: 1px solid var(--line); border-radius: 6px; }
table { border-collapse: collapse; width: 100%; font-variant-numeric: tabular-nums; }
th, td { text-align: left; padding: .35rem .7rem; border-bottom: 1px solid var(--line); vertical-align: top; white-space: nowrap; }
td.text, th.text { white-space: normal; min-width: 14rem; overflow-wrap: anywhere; } tr:last-child > td, tr:last-child > th { border-bottom: 0; }
td.name { white-space: normal; min-width: 9rem; overflow-wrap: anywhere; } td.group { white-space: normal; overflow-wrap: anywhere; }
td.number, th.number { text-align: right; } th.number { white-space: normal; } thead th { background: var(--soft); position: sticky; top: 0; font-weight: 600; }
th button { all: unset; cursor: pointer; font-weight: 600; } th button:focus-visible { outline: 2px solid var(--bar); outline-offset: 2px; }
th[aria-sort=ascending] button::after { content: ' ▲'; } th[aria-sort=descending] button::after { content: ' ▼'; }
.facts { display: flex; flex-wrap: wrap; gap: .5rem 2rem; margin: 1rem 0; padding: 0; list-style: none; } .facts b { display: block; font-size: 1.35rem; }
pre { background: var(--soft); border: 1px solid var(--line); border-radius: 6px; padding: .7rem .9rem; overflow-x: auto; font: .85rem/1.45 ui-monospace, monospace; }
.comment { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: 0 1rem; align-items: center; } .comment p { white-space: pre-line; overflow-wrap: anywhere; } .comment mark { display: block; color: inherit; background: color-mix(in srgb, var(--warn) 25%, transparent); } h3 { font-size: 1rem; margin: 1rem 0 .25rem; }
@media (max-width: 45rem) { .comment { grid-template-columns: minmax(0, 1fr); } }
.questions { margin: .6rem 0; padding: .3rem 1rem .3rem 2.2rem; max-width: 50rem; border-left: 4px solid var(--warn); background: color-mix(in srgb, var(--warn) 10%, transparent); overflow-wrap: anywhere; }
.choice { margin-left: 1rem; } .choice code { margin-right: .6rem; padding: .1rem .3rem; background: var(--soft); user-select: all; }
.overall { padding: .5rem .9rem; border-left: 4px solid var(--bar); background: var(--soft); white-space: pre-wrap; overflow-wrap: anywhere; }
details { margin: .5rem 0; } summary { cursor: pointer; }
svg text { fill: var(--quiet); font: 12px system-ui, sans-serif; } svg rect { fill: var(--bar); }
@media print { nav { display: none; } body { max-width: none; padding: 0; font-size: 11px; color: #000; background: #fff; } .scroll { overflow: visible; border: 0; } thead th { position: static; } details > * { display: block; } th button::after { content: '' !important; } h2 { break-after: avoid; } tr { break-inside: avoid; } }
`;
