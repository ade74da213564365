import { workbenchMessages } from './wording.ts';

/**
 * An inline script that explains why the main script didn't run. It uses only syntax that the
 * oldest browsers support.
 */
export const startGuard = `(function () {
  function say(text) {
    if (document.getElementById('loading')) document.getElementById('notice').textContent = text;
  }
  addEventListener('error', function (event) {
    if (event.target.src) say(${JSON.stringify(workbenchMessages.notLoaded)} + ' ' + event.target.src);
    else if (event.message) say(${JSON.stringify(workbenchMessages.notRun)} + ' ' + event.message);
  }, true);
  addEventListener('load', function () {
    if (!('noModule' in document.createElement('script'))) say(${JSON.stringify(workbenchMessages.notRun)});
  });
})();`;
