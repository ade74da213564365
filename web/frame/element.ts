/// <reference lib="dom" />

/** Returns an element that the page's markup is known to contain. */
export function element<T extends HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}
