// Tests the site in languages other than English.
import { expect, it } from 'vitest';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const lesson = 'lessons/etcd/revisions/';

describeInBrowsers((context) => {
  const inChromium = it.runIf(context.name === 'Chromium');

  async function visitWithLanguages(
    path: string,
    languages: string,
    address: string,
  ): Promise<Visitor> {
    const visitor = await context.visit(path, 'THIRD-PARTY-LICENSES.txt');
    await visitor.tab.setLanguages!(languages);
    await visitor.tab.goTo(context.host.urlOf(path) + address);
    return visitor;
  }

  const expectAddress = ({ tab }: Visitor, path: string, address: string) =>
    expect.poll(() => tab.evaluate('location.href')).toBe(context.host.urlOf(path) + address);

  inChromium(
    "redirects to the same page in the browser's language until the language link is clicked",
    async () => {
      const page = `${lesson}#compaction`;
      const visitor = await visitWithLanguages('follows', 'fr,zh-CN,en', page);
      await visitor.waitFor('共 4 题，答对 0 题');
      await expectAddress(visitor, 'follows', `zh-CN/${page}`);
      expect(await visitor.listA11yViolations()).toEqual([]);
      await visitor.click('a', 'English');
      await visitor.waitFor('0 of 4 correct');
      await expectAddress(visitor, 'follows', page);
      await visitor.click('a', 'Search');
      await visitor.waitFor('Search the lessons');
      await visitor.tab.goTo(`${context.host.urlOf('follows')}zh-CN/search/?q=修订版本`);
      await visitor.waitFor('条结果');
      await visitor.expectText('mark').toContain('revision');
    },
  );

  inChromium("doesn't save the browser's language as a preference", async () => {
    const visitor = await visitWithLanguages('detects', 'zh-CN', lesson);
    await visitor.waitFor('答对 0 题');
    await visitor.tab.setLanguages!('en');
    await visitor.tab.goTo(context.host.urlOf('detects') + lesson);
    await visitor.waitFor('0 of 4 correct');
  });

  inChromium("search results show an exercise's translated title", async () => {
    const visitor = await context.visit('titles', 'zh-CN/search/?q=mvcc-store');
    await visitor.expectText('.results a[href$="etcd/mvcc-store"]:lang(zh)').toMatch(/\p{sc=Han}/u);
  });

  inChromium('a simulation has a Chinese title, picture and narration', async () => {
    const address = 'zh-CN/workbench.html#simulation/etcd/raft-log-replication';
    const visitor = await context.visit('narrated', address);
    await visitor.expectText('.simulation-intro strong').toMatch(/\p{sc=Han}/u);
    await visitor.expectText('.simulation-picture .legend').toContain('选举计时器');
    await visitor.expectText('.simulation-now p:lang(zh-CN)').toMatch(/。$/);
  });

  inChromium(
    'Traditional Chinese gets English, and the language link works without JavaScript',
    async () => {
      const visitor = await visitWithLanguages('stays', 'zh-TW,zh,en', '');
      await visitor.waitFor('6 replicas');
      await visitor.tab.disableJavaScript!();
      await visitor.click('a', '简体中文');
      await visitor.waitFor('亲手写一遍');
    },
  );

  it('both languages share progress and the workspace', async () => {
    const visitor = await context.visit('shared', `zh-CN/${lesson}`);
    await visitor.waitFor('答对 0 题');
    await visitor.click('[data-question=three-revisions] .right summary');
    await visitor.click('a', 'English');
    await visitor.waitFor('1 of 4 correct');
    await visitor.click('a', 'Workbench');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('/* mine */');
    await visitor.waitFor('Saved');
    await visitor.click('a', '简体中文');
    await visitor.waitFor(/由模型译自英文.*\/\* mine \*\//s);
    await expectAddress(visitor, 'shared', 'zh-CN/workbench.html#start/warm-up');
    expect(await visitor.listA11yViolations()).toEqual([]);
    await visitor.click('a', '目录');
    await visitor.waitFor('6 个副本');
    expect(await visitor.listA11yViolations()).toEqual([]);
  });
});
