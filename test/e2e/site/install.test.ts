// Runs the site's install commands verbatim. The course's three dependencies come from the npm
// registry or cache.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { unpack, type Visitor, warmUpSolution } from './visitor.ts';

/** Omits the prefix variables that `npm test` sets for this project. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_(local_)?prefix$/.test(name)),
  ),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

async function runShell(cwd: string, commands: string): Promise<string> {
  return (await execa('sh', ['-ec', commands], { cwd, env, extendEnv: false })).stdout;
}

function readCommands({ tab }: Visitor): Promise<[install: string, start: string]> {
  return tab.evaluate(
    "[...document.querySelectorAll('.install-commands code')].map((each) => each.textContent)",
  ) as Promise<[string, string]>;
}

describeInBrowsers((context) => {
  it(
    'the commands install the course, which can then open the downloaded workspace',
    nightly,
    async () => {
      const visitor = await context.visit('a&b', 'workbench.html');
      await visitor.openWarmUp();
      await visitor.writeBeforeReturn(warmUpSolution);
      await visitor.waitFor('100 of 100');
      await visitor.click('button', 'Install');
      await visitor.click('.install button', 'Copy');
      await visitor.waitFor('Copied');
      expect(await visitor.listA11yViolations()).toEqual([]);
      await visitor.click('dialog button', 'Download your work');

      // The parent directory is another project, which must not be modified.
      const home = mkdtempSync(join(context.folder, 'home-'));
      writeFileSync(join(home, 'package.json'), '{}');
      mkdirSync(join(home, 'empty'));
      const [install, start] = await readCommands(visitor);
      expect(install).toContain(context.host.urlOf('a&b'));
      await runShell(join(home, 'empty'), install);
      expect(readdirSync(home)).toEqual(['empty', 'package.json']);

      const zip = join(context.folder, 'my-cluster.zip');
      await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
      const course = join(home, 'empty', 'my-course');
      unpack(zip, course);
      expect(await runShell(course, start)).toContain('✓ Schedule your first Pod');
    },
  );

  it.runIf(context.name === 'Chromium')(
    'with JavaScript disabled, the commands install the downloaded tarball',
    nightly,
    async () => {
      const visitor = await context.visit('plain', 'workbench.html');
      await visitor.tab.disableJavaScript!();
      await visitor.reload();
      await expect.poll(async () => (await readCommands(visitor)).join()).toContain('../');
      const address = await visitor.tab.evaluate(
        "document.querySelector('.install [download]').href",
      );
      const home = mkdtempSync(join(context.folder, 'home-'));
      const file = await (await fetch(String(address))).arrayBuffer();
      writeFileSync(join(home, String(address).split('/').at(-1)!), Buffer.from(file));
      const [install] = await readCommands(visitor);
      expect(await runShell(home, `${install}\nnpx --no-install course init`)).toContain(
        'my-cluster',
      );
    },
  );
});
