import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '../../../../text/messages.ts';
import { formatColored } from '../../../terminal.ts';
import { withoutCounts } from '../goal/follow-goal.ts';
import { formatMissing, renderMarkdown } from '../goal/wording.ts';
import type { NoticeFile } from './notice-hook.ts';

/** A fix passes through several states on its way, and those aren't worth an interruption. */
const settleTimeMs = 3000;

/** Decides which results of a goal's checks to show in its shell. */
export class GoalNotices {
  private shell: { readonly folder: string; readonly wake: () => void } | undefined;
  private latest: string | undefined;
  private shown = '';
  private isDue = false;
  private hasPromptedSinceShown = false;
  /** When the status last changed or a command last finished. */
  private quietSince = 0;

  get isAttached(): boolean {
    return this.shell !== undefined;
  }

  attach(folder: string, wake: () => void): void {
    this.shell = { folder, wake };
    this.shown = '';
    this.isDue = false;
  }

  detach(): void {
    this.shell = undefined;
  }

  /** Takes each check's result: what the goal still needs, or undefined once it's reached. */
  report(missing: string | undefined): void {
    const previous = this.latest ?? missing ?? '';
    this.latest = missing;
    if (!this.shell) return;
    if (missing !== undefined) this.updateStatus(missing, previous);
    else
      this.announce(
        `**${t("✓ You've reached the goal.")}** ${t('Run `exit` to see what happened.')}`,
      );
  }

  /** Shows Markdown that stays true whatever command is running. */
  announce(text: string): void {
    if (!this.shell) return;
    this.take('status');
    this.send('notice', renderMarkdown(text));
  }

  /** Shows a new stage's task, which ends whatever was due about the previous one. */
  announceStage(task: string): void {
    this.announce(task);
    this.latest = '';
    this.shown = '';
  }

  private updateStatus(missing: string, previous: string): void {
    const hasChanged = withoutCounts(missing) !== withoutCounts(previous);
    const hasPrompted = existsSync(join(this.shell!.folder, 'prompted'));
    if (hasChanged || hasPrompted) {
      const wasWithdrawn = this.take('status');
      if (wasWithdrawn) this.shown = '';
      if (this.take('prompted')) this.hasPromptedSinceShown = true;
      this.isDue ||= hasChanged || wasWithdrawn;
      this.quietSince = Date.now();
    }
    if (!this.isDue || Date.now() - this.quietSince < settleTimeMs) return;
    // An attempt that ends in the same status deserves an answer, but a crash loop doesn't.
    const repetition = this.hasPromptedSinceShown ? formatMissing(missing) : '';
    const text = formatMissing(missing, this.shown) || repetition;
    if (text) this.send(missing.startsWith('✓') ? 'notice' : 'status', text);
    this.shown = missing;
    this.isDue = false;
    this.hasPromptedSinceShown = false;
  }

  private send(file: NoticeFile, text: string): void {
    // In fish, the previous status would otherwise stay on screen, below a newer notice.
    if (file === 'notice') this.take('accepted');
    // A notice waits for the next prompt, so the previous one may not have been shown yet.
    const flag = file === 'notice' ? 'a' : 'w';
    writeFileSync(join(this.shell!.folder, file), formatColored(text), { flag });
    this.shell!.wake();
  }

  /** Removes a file, and returns whether it existed. */
  private take(file: NoticeFile): boolean {
    const path = join(this.shell!.folder, file);
    const exists = existsSync(path);
    rmSync(path, { force: true });
    return exists;
  }
}
