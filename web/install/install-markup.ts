import { repositoryUrl } from '../../grader/index.ts';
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
${listInstallNotes().map((note) => markup`<p>${note}</p>\n`)}<ol>
<li><p class="install-by-file">${interpolateHtml(t('Download <a href="{address}" download>{file}</a> and open a terminal in the folder where you saved it.'), { address: link(`${assets}/${tarballName}`), file: tarballName })}</p>
<p>${t('Install the course into a new folder:')}</p>
${commandsMarkup(install, msg('the install commands'))}</li>
<li><p>${interpolateHtml(t('If you started in this browser, download your workspace from “Your work” in the workbench, and unzip <code>my-cluster.zip</code> so that you end up with <code>my-course/my-cluster</code>. It contains your files and your progress.'))}</p></li>
<li><p>${interpolateHtml(t('Run this in <code>my-course</code> whenever you want to start the course:'))}</p>
${commandsMarkup(markup`<span>npx --no-install course launch</span>`, msg('the launch command'))}</li>
</ol>
</div>`;
}

/** Lists what to know before the first command, a paragraph each. */
export function listInstallNotes(repository: string = repositoryUrl): Markup[] {
  return [
    interpolateHtml(
      t(
        'Install it to get a cluster that works with the real <code>kubectl</code>, troubleshooting goals, a debugger and your own editor. You need <a href="https://nodejs.org" target="_blank">Node</a> 26 or newer.',
      ),
    ),
    // A site that was built without a repository has nothing to clone.
    repository
      ? interpolateHtml(
          t(
            '<strong>On a Mac</strong>, these steps give you most of the course. For isolated Pods, NetworkPolicies, real images and sandboxed grading, clone <a href="{repository}" target="_blank">its repository</a> and use the dev container instead: see <code>docs/container.md</code> there. Neither has been run on a real Mac yet.',
          ),
          { repository },
        )
      : interpolateHtml(
          t(
            '<strong>On a Mac</strong>, these steps give you most of the course, but they haven’t been run on a real Mac yet. For isolated Pods, NetworkPolicies, real images and sandboxed grading, follow them in a Linux virtual machine.',
          ),
        ),
    interpolateHtml(
      t(
        '<strong>On Windows</strong>, the cluster requires WSL: run <code>wsl --install</code> in PowerShell. Then install Node inside Ubuntu, even if Windows already has it, and follow these steps there. Lessons and exercises work without WSL. If PowerShell blocks scripts, use <code>npm.cmd</code> and <code>npx.cmd</code>.',
      ),
    ),
    interpolateHtml(
      t(
        '<strong>On Linux</strong>, isolation needs bubblewrap, which Ubuntu blocks by default. After you install the course, <code>npx course doctor</code> prints the command that you need.',
      ),
    ),
  ];
}

function commandsMarkup(lines: Markup, messageId: string): Markup {
  return markup`<div class="install-commands"><pre><code>${lines}</code></pre><button type="button" hidden><span aria-live="polite">${t('Copy')}</span><span class="visually-hidden"> ${t(messageId)}</span></button></div>`;
}
