import { markup } from '../../text/index.ts';
import { renderPage } from '../pages/page.ts';
import { markingStyle } from './marking-style.ts';

/** The page without anything of the class: its script fetches that, with the key from the address. */
export function markingPage(script: string): string {
  const body = markup`<div id="app"><p>Loading the class...</p></div><noscript><p>This page needs JavaScript.</p></noscript>`;
  return renderPage('Mark a class', body, { script, style: markingStyle, allowsFetch: true });
}
