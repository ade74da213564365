/// <reference lib="dom" />

import { pageUrl } from '../frame/site-url.ts';
import { translate } from '../frame/translate.ts';
import { connectInstall } from '../install/connect-install.ts';
import { showProgress } from '../reading/show-progress.ts';
import { connectPlayground } from './connect-playground.ts';

connectPlayground();
connectInstall();
showProgress((title, address) => {
  const start = document.querySelector<HTMLAnchorElement>('#start')!;
  Object.assign(start, { textContent: translate('playground.continue'), href: pageUrl(address) });
  document.querySelector('#start-note')!.textContent = title;
});
