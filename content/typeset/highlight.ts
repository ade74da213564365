import type { HLJSApi } from 'highlight.js';
import hljs from 'highlight.js/lib/core';
import bash from 'highlight.js/lib/languages/bash';
import go from 'highlight.js/lib/languages/go';
import json from 'highlight.js/lib/languages/json';
import typescript from 'highlight.js/lib/languages/typescript';
import yaml from 'highlight.js/lib/languages/yaml';
import type { TextStyle } from '../../text/index.ts';
import { type Line, type Span, span, splitAtNewlines } from '../../text/index.ts';
import { unescapeEntities } from '../markdown/prose.ts';

const api: HLJSApi = hljs;
for (const [name, language] of Object.entries({ bash, go, json, typescript, yaml }))
  api.registerLanguage(name, language);
api.registerAliases(['console', 'shell'], { languageName: 'bash' });

/**
 * Returns syntax-highlighted lines, or null for an unknown language. This module is loaded lazily,
 * when a document is opened.
 */
export function highlight(code: string, language: string): Line[] | null {
  if (!api.getLanguage(language)) return null;
  return parseHighlightedHtml(api.highlight(code, { language, ignoreIllegals: true }).value);
}

/** Maps highlight.js scopes to our span styles. Other scopes are left unstyled. */
const stylesByScope: Readonly<Record<string, TextStyle>> = {
  keyword: 'keyword',
  literal: 'number',
  number: 'number',
  string: 'string',
  regexp: 'string',
  comment: 'comment',
  doctag: 'comment',
  type: 'type',
  built_in: 'type',
  attr: 'name',
  title: 'name',
  meta: 'comment',
};

/**
 * Parses highlight.js output, which is HTML with nested `<span class="hljs-keyword">` tags and five
 * entities.
 */
function parseHighlightedHtml(html: string): Line[] {
  const spans: Span[] = [];
  const openStyles: (TextStyle | undefined)[] = [];
  for (const [, kind, close, text] of html.matchAll(/<span class="([^"]*)">|(<\/span>)|([^<]+)/g)) {
    if (kind !== undefined)
      openStyles.push(stylesByScope[kind.replace('hljs-', '').split(' ')[0]!]);
    else if (close) openStyles.pop();
    else
      spans.push(
        span(unescapeEntities(text!), ...openStyles.filter((as) => as !== undefined).slice(-1)),
      );
  }
  return splitAtNewlines(spans);
}
