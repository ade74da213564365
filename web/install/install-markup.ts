import { type Markup, markup } from '../../text/index.ts';
import type { Link } from '../frame/layout.ts';
import type { Words } from '../frame/words.ts';

/** The packed course among the assets. */
export const packedName = 'my-cluster-course.tgz';

/**
 * The way to the installed course, without a heading. `assets` is what a page's `body` gets.
 *
 * The commands are the same in bash, zsh, fish and PowerShell. Without `npm init`, npm would install into a project further up.
 * From version 12 on, npm needs `--allow-remote` for an address. With `--no-install`, npx cannot fetch a stranger's `course`.
 */
export function installMarkup(words: Words, link: Link, assets: string): Markup {
  const install = markup`<span>mkdir my-course</span>
<span>cd my-course</span>
<span>npm init -y</span>
<span>npm install --ignore-scripts <span class="install-source">../${packedName}</span></span>`;
  return markup`<div class="install">
<p>${words.html('install.about')}</p>
<ol>
<li><p class="install-by-file">${words.html('install.download', { address: link(`${assets}/${packedName}`), file: packedName })}</p>
<p>${words.say('install.intoFolder')}</p>
${commands(install, 'install.installCommands', words)}</li>
<li><p>${words.html('install.takeAlong')}</p></li>
<li><p>${words.html('install.start')}</p>
${commands(markup`<span>npx --no-install course launch</span>`, 'install.startCommand', words)}</li>
</ol>
<p class="install-note">${words.html('install.windows')}</p>
</div>`;
}

function commands(lines: Markup, key: string, words: Words): Markup {
  return markup`<div class="install-commands"><pre><code>${lines}</code></pre><button type="button" hidden><span aria-live="polite">${words.say('controls.copy')}</span><span class="spoken"> ${words.say(key)}</span></button></div>`;
}
