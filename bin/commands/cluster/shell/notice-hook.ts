import { join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';

/**
 * The files through which a shell gets its notices. It prints and removes `notice` as soon as it's
 * at a prompt. It does the same with `status` unless `prompted` exists, which each new prompt
 * creates, because the last command may have made the status false. It first renames `status` to
 * `accepted`, which fish keeps in its prompt, below `notice`, until the next command.
 */
export type NoticeFile = 'notice' | 'status' | 'accepted' | 'prompted';

/**
 * Returns code that prints notices before each prompt, and on SIGWINCH, which is harmless to any
 * program. The shell does the printing, because only it knows whether a command such as an editor
 * is running, and how to redraw a half-typed line. Plain sh can only do it from its prompt.
 */
export function formatNoticeHook(shell: string, folder: string): string {
  const quote = (name: NoticeFile) => quoteShellArg(join(folder, name));
  const notice = quote('notice');
  const status = quote('status');
  const accepted = quote('accepted');
  const prompted = quote('prompted');
  const hasNotice = `{ [ -s ${notice} ] || [ -s ${status} ]; }`;
  const accept = `[ ! -e ${prompted} ] && [ -s ${status} ] && command mv -f ${status} ${accepted} 2>/dev/null`;
  const print = (file: string) => `[ -s ${file} ] && command cat ${file}`;
  const functions = `__course_notice() {
  ${accept}
  ${print(notice)} && command rm -f ${notice}
  ${print(accepted)} && command rm -f ${accepted}
  return 0
}
__course_prompt() { local code=$?; : >|${prompted}; __course_notice; return $code; }`;
  // In bash, only a key binding can redraw the line. So if readline is active, the trap requests a
  // status report from the terminal, whose reply acts as the key. Old versions can't bind it.
  if (shell === 'bash')
    return `${functions}; PROMPT_COMMAND+=$'\\n'__course_prompt
__course_wake() { ${hasNotice} && [[ $(stty -a) = *-icanon* ]] && printf '\\e[5n'; }
if [ "$BASH_VERSINFO" -ge 5 ]; then
  for __course_map in emacs vi vi-insert; do bind -m $__course_map -x '"\\e[0n": __course_notice'; done
  trap __course_wake WINCH
fi`;
  if (shell === 'zsh')
    return `${functions}; precmd_functions+=(__course_prompt)
TRAPWINCH() { ${hasNotice} && zle && zle -I && __course_notice; return 0; }`;
  // fish repaints over anything printed near its prompt, so the notice becomes part of that.
  if (shell === 'fish')
    return `function fish_greeting; end
functions -c fish_prompt __course_prompt
function __course_notice; set -l code $status; ${accept}; ${print(notice)}; ${print(accepted)}; return $code; end
function fish_prompt; __course_notice; __course_prompt; end
function __course_seen --on-event fish_preexec; command rm -f ${notice} ${accepted}; end
function __course_ran --on-event fish_postexec; true >${prompted}; end
function __course_wake --on-signal WINCH; commandline -f repaint; end`;
  return `${functions}; PS1='$(__course_prompt; printf "$ ")'`;
}
