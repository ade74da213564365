/** The HTML attributes that contain a URL. */
const attributes =
  'href|src|action|cite|background|data|poster|formaction|manifest|longdesc|usemap';
const links = new RegExp(`(<[^>]*?\\s(?:${attributes})\\s*=\\s*)("[^"]*"|'[^']*')`, 'gi');

/**
 * Rewrites a proxied page's links so that they also go through the apiserver. Links to other hosts
 * are unchanged.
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
  const needsPrefix = link.startsWith('/') && !link.startsWith('//') && !link.startsWith(prefix);
  return needsPrefix ? `${prefix}${link}` : link;
}
