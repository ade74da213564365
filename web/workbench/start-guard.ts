import type { SiteMessages } from '../frame/site-messages.ts';

/**
 * Returns an inline script that explains why the main script didn't run. It uses only syntax that
 * the oldest browsers support.
 */
export function createStartGuard(words: SiteMessages): string {
  const notLoaded = JSON.stringify(words.translate('workbench.notLoaded'));
  const notRun = JSON.stringify(words.translate('workbench.notRun'));
  return `(function () {
  function say(text) {
    if (document.getElementById('loading')) document.getElementById('notice').textContent = text;
  }
  addEventListener('error', function (event) {
    if (event.target.src) say(${notLoaded} + ' ' + event.target.src);
    else if (event.message) say(${notRun} + ' ' + event.message);
  }, true);
  addEventListener('load', function () {
    if (!('noModule' in document.createElement('script'))) say(${notRun});
  });
})();`;
}
