import { createHash } from 'node:crypto';
import { Markup, markup } from '../../text/index.ts';
import {
  choiceParameter,
  contentsAddress,
  frontAddress,
  inLanguage,
  installAddress,
  searchAddress,
  workbenchPath,
} from './addresses.ts';
import type { Words } from './words.ts';

/** Turns an address of `addresses.ts` into one that works in this page, and keeps its language. */
export type Link = (address: string) => string;

/** One HTML file of the site. */
export interface Page {
  /** From its language's folder. One that ends in `/` is a folder with an `index.html`. */
  readonly address: string;
  /** Without it, the page has the site's name. */
  readonly title?: string;
  /** What a search engine shows. */
  readonly description: string;
  /** The name of its script and of its style sheet in `bundles.ts`. */
  readonly bundle: string;
  /** The sections of the site's words that its script says. */
  readonly says: readonly string[];
  /** A short script in the page itself. It runs first, and also if no other file loads. */
  readonly guard?: string;
  /** Buttons in the bar. They take the place of all links but the first. */
  readonly tools?: Markup;
  /** All that is below the bar. It has one `<main id="main">`. */
  body(link: Link, assets: string): Markup;
}

/** What the pages of all languages share. */
export interface Site {
  /** The folder of this version's scripts and data. */
  readonly assets: string;
  readonly languages: readonly Words[];
  /** The code of `language/main.ts`. */
  readonly languageScript: string;
}

/** The browser itself makes sure that nothing comes from another host. */
const policy =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self' data:; style-src 'self' 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'self'";

const mark = markup`<svg viewBox="0 0 16 16" xmlns="http://www.w3.org/2000/svg" aria-hidden="true"><g fill="#2f7de1"><rect x="1" y="9" width="6" height="6" rx="1.5"/><rect x="9" y="9" width="6" height="6" rx="1.5"/><rect x="5" y="1" width="6" height="6" rx="1.5" fill="#e8912d"/></g></svg>`;

/** The links of the bar at the top. */
const places: Readonly<Record<string, string>> = {
  'frame.contents': contentsAddress,
  'frame.search': searchAddress,
  'frame.workbench': workbenchPath,
  'frame.install': installAddress,
};

/** The whole text of a page in the language of `words`. */
export function renderPage(page: Page, words: Words, site: Site): string {
  const { assets, languages, languageScript } = site;
  const { address, guard, tools } = page;
  const siteName = words.say('frame.name');
  const root = '../'.repeat(inLanguage(address, words.language).split('/').length - 1) || './';
  const link: Link = (to) => root + inLanguage(to, words.language);
  const versionIn = (language: string) => root + inLanguage(address, language);
  const links = Object.entries(places).map(
    ([key, at]) => markup`<a href="${link(at)}">${words.say(key)}</a>`,
  );
  const choices = languages.map(
    ({ language, name }) =>
      language !== words.language &&
      markup`<a href="${versionIn(language)}?${choiceParameter}=${language}" lang="${language}" hreflang="${language}">${name}</a>`,
  );
  const scripts = guard ? [languageScript, guard] : [languageScript];
  const allowed = scripts.map(
    (script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  );
  return markup`<!doctype html>
<html lang="${words.language}" data-root="${root}" data-assets="${assets}" style="--fonts: ${words.say('frame.fonts')}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.replace('script-src', `$& ${allowed.join(' ')}`)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="description" content="${page.description}">
<title>${page.title ? `${page.title} · ${siteName}` : siteName}</title>
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(mark.text)}">
${languages.map(({ language }) => markup`<link rel="alternate" hreflang="${language}" href="${versionIn(language)}">`)}
${scripts.map((script) => new Markup(`<script>${script}</script>`))}
<link rel="stylesheet" href="${link(`${assets}/${page.bundle}.css`)}">
<script type="module" src="${link(`${assets}/${page.bundle}.js`)}"></script>
</head>
<body data-words="${JSON.stringify(words.pick(page.says))}">
<header class="site-bar">
<a class="site-name" href="${link(frontAddress)}">${mark}<span>${siteName}</span></a>
<nav aria-label="${words.say('frame.site')}">${tools ? [links[0]!, tools] : links}${choices}</nav>
</header>
${page.body(link, assets)}
</body>
</html>
`.text;
}
