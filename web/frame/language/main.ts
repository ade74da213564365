/// <reference lib="dom" />
// Stands in each page's head, so a visitor is sent on before the page is drawn.
import { originalLanguage, pickLanguage } from '../../../text/language.ts';
import { choiceParameter } from '../addresses.ts';
import { siteUrl } from '../site-url.ts';

const { lang } = document.documentElement;
const key = `course ${new URL(siteUrl('./')).pathname} language`;
const versions = [...document.querySelectorAll<HTMLLinkElement>('link[hreflang]')];

try {
  const here = new URL(location.href);
  if (here.searchParams.has(choiceParameter)) keepChoice(here);
  // Any other address names its language, and so is never left.
  else if (lang === originalLanguage) goToWanted();
} catch {
  // Without a storage, nobody who is sent on could choose English again.
}

// The anchor and the query change while a page is open.
for (const type of ['pointerdown', 'click'])
  addEventListener(type, ({ target }) => {
    const link = (target as Element).closest?.<HTMLAnchorElement>('a[hreflang]');
    if (!link) return;
    const query = new URLSearchParams(location.search);
    query.set(choiceParameter, link.hreflang);
    Object.assign(link, { search: `${query}`, hash: location.hash });
  });

function keepChoice(here: URL): void {
  here.searchParams.delete(choiceParameter);
  history.replaceState(null, '', here);
  localStorage.setItem(key, lang);
}

function goToWanted(): void {
  const chosen = localStorage.getItem(key);
  const languages = versions.map(({ hreflang }) => hreflang);
  const wanted = pickLanguage(chosen ? [chosen] : navigator.languages, languages) ?? lang;
  if (wanted === lang) return;
  location.replace(versions[languages.indexOf(wanted)]!.href + location.search + location.hash);
}
