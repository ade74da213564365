// The commands that the site shows, typed as they are. The course's three dependencies come from npm's registry or cache.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { inBrowsers } from './in-browsers.ts';
import { unpack, type Visitor } from './visitor.ts';

const answer =
  'return nodes.filter(n => n.ready).sort((a, b) => a.pods - b.pods)[0]?.name ?? null; //';

/** Without what `npm test` has set for this project. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_(local_)?prefix$/.test(name)),
  ),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

async function type(cwd: string, commands: string): Promise<string> {
  return (await execa('sh', ['-ec', commands], { cwd, env, extendEnv: false })).stdout;
}

function readCommands({ tab }: Visitor): Promise<[install: string, start: string]> {
  return tab.read(
    "[...document.querySelectorAll('.install-commands code')].map((each) => each.textContent)",
  ) as Promise<[string, string]>;
}

inBrowsers((stage) => {
  it('the commands install the course, which opens the downloaded workspace', nightly, async () => {
    const visitor = await stage.visit('a&b', 'workbench.html');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn(answer);
    await visitor.waitFor('100 of 100');
    await visitor.click('button', 'Install');
    await visitor.click('.install button', 'Copy');
    await visitor.waitFor('Copied');
    expect(await visitor.listBarriers()).toEqual([]);
    await visitor.click('dialog button', 'Download workspace');

    // The folder above is another project, which must stay as it is.
    const home = mkdtempSync(join(stage.folder, 'home-'));
    writeFileSync(join(home, 'package.json'), '{}');
    mkdirSync(join(home, 'empty'));
    const [install, start] = await readCommands(visitor);
    expect(install).toContain(stage.host.addressOf('a&b'));
    await type(join(home, 'empty'), install);
    expect(readdirSync(home)).toEqual(['empty', 'package.json']);

    const zip = join(stage.folder, 'my-cluster.zip');
    await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
    const course = join(home, 'empty', 'my-course');
    unpack(zip, course);
    expect(await type(course, start)).toContain('✓ Schedule your first Pod');
  });

  it.runIf(stage.name === 'Chromium')(
    'without scripts, they install the file',
    nightly,
    async () => {
      const visitor = await stage.visit('plain', 'workbench.html');
      await visitor.tab.forbidScripts!();
      await visitor.reload();
      await expect.poll(async () => (await readCommands(visitor)).join()).toContain('../');
      const address = await visitor.tab.read("document.querySelector('.install [download]').href");
      const home = mkdtempSync(join(stage.folder, 'home-'));
      const file = await (await fetch(String(address))).arrayBuffer();
      writeFileSync(join(home, String(address).split('/').at(-1)!), Buffer.from(file));
      const [install] = await readCommands(visitor);
      expect(await type(home, `${install}\nnpx --no-install course init`)).toContain('my-cluster');
    },
  );
});
