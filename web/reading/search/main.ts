/// <reference lib="dom" />
import { highlightWords, type SearchResult, searchDocuments } from '../../../bin/index.ts';
import { markup, originalLanguage } from '../../../text/index.ts';
import { say } from '../../frame/say.ts';
import { assetUrl, pageUrl } from '../../frame/site-url.ts';
import { watchProgress } from '../../storage/page-progress.ts';
import { tickItems } from '../tick-items.ts';
import type { Passage } from './passages.ts';
import { shorten } from './shorten.ts';

const mostResults = 60;

const input = document.querySelector('input')!;
const status = document.querySelector('[role=status]')!;

input.value ||= new URLSearchParams(location.search).get('q') ?? '';
input.form!.addEventListener('submit', (event) => {
  event.preventDefault();
  document.querySelector<HTMLElement>('.results a')?.focus();
});
watchProgress(tickItems);
try {
  const answer = await fetch(assetUrl(`search.${document.documentElement.lang}.json`));
  if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
  const passages: Passage[] = await answer.json();
  // The letters from which an input method makes a word are not the query yet.
  input.addEventListener('input', (event) => (event as InputEvent).isComposing || search(passages));
  input.addEventListener('compositionend', () => search(passages));
  search(passages);
} catch (error) {
  status.textContent = say('results.noIndex', { reason: (error as Error).message });
}

function search(passages: readonly Passage[]): void {
  const query = input.value.trim();
  const found = searchDocuments(passages, query);
  const rows = found.slice(0, mostResults).map(resultRow);
  document.querySelector('.results')!.innerHTML = markup`${rows}`.text;
  const count = found.length;
  const key = ['none', 'one'][count] ?? (count > mostResults ? 'some' : 'all');
  status.textContent = say(`results.${query ? key : 'about'}`, {
    count,
    shown: mostResults,
    query,
  });
  history.replaceState(null, '', query ? `?${new URLSearchParams({ q: query })}` : './');
}

function resultRow({ doc, excerpt, words }: SearchResult) {
  const { kind, title, address, within, language } = doc as Passage;
  // An exercise keeps its English title above a translated brief.
  const titleLanguage = kind === 'exercise' ? originalLanguage : language;
  const mark = (plain: string) =>
    highlightWords([{ text: plain }], words).map((span) =>
      span.as ? markup`<mark>${span.text}</mark>` : span.text,
    );
  return markup`<li><small>${say(`results.${kind}`)}${within ? markup` · <span lang="${language}">${within}</span>` : ''}</small> <a href="${pageUrl(address)}" lang="${titleLanguage}">${mark(title)}</a><p lang="${language}">${mark(shorten(excerpt, words[0]!))}</p></li>`;
}
