/** Attributes of HTML that hold an address. */
const attributes =
  'href|src|action|cite|background|data|poster|formaction|manifest|longdesc|usemap';
const links = new RegExp(`(<[^>]*?\\s(?:${attributes})\\s*=\\s*)("[^"]*"|'[^']*')`, 'gi');

/**
 * Lets the links of a page lead through the apiserver, as the page itself came. Those to other places stay as they are.
 * Upstream: apimachinery pkg/util/proxy/transport.go, rewriteURL.
 */
export function rewriteLinks(page: string, prefix: string): string {
  return page.replace(links, (_, before: string, quoted: string) => {
    const quote = quoted[0]!;
    return `${before}${quote}${rewriteLink(quoted.slice(1, -1), prefix)}${quote}`;
  });
}

/** `/style.css` becomes `/api/v1/namespaces/default/pods/web/proxy/style.css`. */
export function rewriteLink(link: string, prefix: string): string {
  const isOwn = link.startsWith('/') && !link.startsWith('//') && !link.startsWith(prefix);
  return isOwn ? `${prefix}${link}` : link;
}
