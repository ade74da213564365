import { markup } from '../../text/index.ts';
import { renderPage } from '../pages/page.ts';
import { markingStyle } from './marking-style.ts';

/**
 * Renders the marking page's shell, which has no class data. Its script fetches the data, using the
 * key from the URL.
 */
export function renderMarkingPage(script: string): string {
  const body = markup`<div id="app"><p>Loading the class...</p></div><noscript><p>This page needs JavaScript.</p></noscript>`;
  return renderPage('Mark a class', body, { script, style: markingStyle, allowsFetch: true });
}
