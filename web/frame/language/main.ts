/// <reference lib="dom" />
// Redirects to the visitor's preferred language. Inlined in each page's head, so it runs before the
// page is rendered.
import { originalLanguage, pickLanguage } from '../../../text/language.ts';
import { languageParameter } from '../addresses.ts';
import { siteUrl } from '../site-url.ts';

const { lang } = document.documentElement;
const storageKey = `course ${new URL(siteUrl('./')).pathname} language`;
const alternates = [...document.querySelectorAll<HTMLLinkElement>('link[hreflang]')];

try {
  const url = new URL(location.href);
  if (url.searchParams.has(languageParameter)) saveChoice(url);
  // Only redirect from English pages. Any other URL names its language explicitly.
  else if (lang === originalLanguage) redirectToPreferred();
} catch {
  // Don't redirect without storage, because the visitor could never switch back to English.
}

// Update language links when they're used, because the fragment and the query change while a page
// is open.
for (const type of ['pointerdown', 'click'])
  addEventListener(type, ({ target }) => {
    const link = (target as Element).closest?.<HTMLAnchorElement>('a[hreflang]');
    if (!link) return;
    const query = new URLSearchParams(location.search);
    query.set(languageParameter, link.hreflang);
    Object.assign(link, { search: `${query}`, hash: location.hash });
  });

function saveChoice(url: URL): void {
  url.searchParams.delete(languageParameter);
  history.replaceState(null, '', url);
  localStorage.setItem(storageKey, lang);
}

function redirectToPreferred(): void {
  const chosen = localStorage.getItem(storageKey);
  const languages = alternates.map(({ hreflang }) => hreflang);
  const preferred = pickLanguage(chosen ? [chosen] : navigator.languages, languages) ?? lang;
  if (preferred === lang) return;
  location.replace(
    alternates[languages.indexOf(preferred)]!.href + location.search + location.hash,
  );
}
