import { type Markup, markup } from '../../text/index.ts';
import { msg, t } from '../../text/messages.ts';
import { interpolateHtml } from '../frame/format-text.ts';
import type { Link } from '../frame/layout.ts';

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
export function installMarkup(link: Link, assets: string): Markup {
  const install = markup`<span>mkdir my-course</span>
<span>cd my-course</span>
<span>npm init -y</span>
<span>npm install --ignore-scripts <span class="install-source">../${tarballName}</span></span>`;
  return markup`<div class="install">
<p>${interpolateHtml(t('Install it to get a cluster that works with the real <code>kubectl</code>, troubleshooting goals, a debugger and your own editor. You need <a href="https://nodejs.org" target="_blank">Node</a> 26 or newer.'))}</p>
<p>${interpolateHtml(t('<strong>On a Mac</strong>, these steps give you most of the course. For isolated Pods, NetworkPolicies, real images and sandboxed grading, clone its repository and use the dev container instead: see <code>docs/container.md</code> there. Neither has been run on a real Mac yet.'))}</p>
<p>${interpolateHtml(t('<strong>On Windows</strong>, the cluster requires WSL: run <code>wsl --install</code> in PowerShell, then follow these steps in Ubuntu. Lessons and exercises work without it. If PowerShell blocks scripts, use <code>npm.cmd</code> and <code>npx.cmd</code>.'))}</p>
<p>${interpolateHtml(t('<strong>On Linux</strong>, isolation needs bubblewrap, which Ubuntu blocks by default. After you install the course, <code>npx course doctor</code> prints the command that you need.'))}</p>
<ol>
<li><p class="install-by-file">${interpolateHtml(t('Download <a href="{address}" download>{file}</a> and open a terminal in the folder where you saved it.'), { address: link(`${assets}/${tarballName}`), file: tarballName })}</p>
<p>${t('Install the course into a new folder:')}</p>
${commandsMarkup(install, msg('the install commands'))}</li>
<li><p>${interpolateHtml(t('If you started in this browser, download your workspace from “Your work” in the workbench, and unzip <code>my-cluster.zip</code> so that you end up with <code>my-course/my-cluster</code>. It contains your files and your progress.'))}</p></li>
<li><p>${interpolateHtml(t('Run this in <code>my-course</code> whenever you want to start the course:'))}</p>
${commandsMarkup(markup`<span>npx --no-install course launch</span>`, msg('the launch command'))}</li>
</ol>
</div>`;
}

function commandsMarkup(lines: Markup, messageId: string): Markup {
  return markup`<div class="install-commands"><pre><code>${lines}</code></pre><button type="button" hidden><span aria-live="polite">${t('Copy')}</span><span class="visually-hidden"> ${t(messageId)}</span></button></div>`;
}
