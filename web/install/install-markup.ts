import { type Markup, markup } from '../../text/index.ts';
import type { Link } from '../frame/layout.ts';
import type { SiteMessages } from '../frame/site-messages.ts';

/** The file name of the npm tarball among the assets. */
export const tarballName = 'my-cluster-course.tgz';

/**
 * Renders the install instructions, without a heading. `assets` is the assets path that a page's
 * `body` receives.
 *
 * The commands work in bash, zsh, fish and PowerShell. Without `npm init`, npm would install into a
 * parent project. connect-install.ts may replace the tarball's path with a URL, adding
 * `--allow-remote`, which npm 12 and later need for one. `--no-install` stops npx from fetching the
 * unrelated `course` package.
 */
export function installMarkup(words: SiteMessages, link: Link, assets: string): Markup {
  const install = markup`<span>mkdir my-course</span>
<span>cd my-course</span>
<span>npm init -y</span>
<span>npm install --ignore-scripts <span class="install-source">../${tarballName}</span></span>`;
  return markup`<div class="install">
<p>${words.html('install.about')}</p>
<ol>
<li><p class="install-by-file">${words.html('install.download', { address: link(`${assets}/${tarballName}`), file: tarballName })}</p>
<p>${words.translate('install.intoFolder')}</p>
${commandsMarkup(install, 'install.installCommands', words)}</li>
<li><p>${words.html('install.takeAlong')}</p></li>
<li><p>${words.html('install.start')}</p>
${commandsMarkup(markup`<span>npx --no-install course launch</span>`, 'install.startCommand', words)}</li>
</ol>
<p class="install-note">${words.html('install.windows')}</p>
</div>`;
}

function commandsMarkup(lines: Markup, key: string, words: SiteMessages): Markup {
  return markup`<div class="install-commands"><pre><code>${lines}</code></pre><button type="button" hidden><span aria-live="polite">${words.translate('controls.copy')}</span><span class="visually-hidden"> ${words.translate(key)}</span></button></div>`;
}
