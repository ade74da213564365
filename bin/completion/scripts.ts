import { quoteShellArg } from '../../platform/index.ts';

/** The shells that have a completion script. */
export const shells = ['bash', 'zsh', 'fish'] as const;
export type Shell = (typeof shells)[number];

/**
 * Returns a script that completes `course` and `npx course`, leaving other uses of npx alone. It
 * gets its completions by running `program` (the course's entry point) directly, so it never goes
 * stale or waits for npx. Users save it to a file, because in a shell that starts in the home
 * directory, `npx course` would fetch an unrelated package without asking.
 */
export function completionScript(shell: Shell, program: readonly string[]): string {
  return scripts[shell](program.map(quoteShellArg).join(' '));
}

const scripts: Readonly<Record<Shell, (program: string) => string>> = {
  bash: (
    program,
  ) => `# bash completion for course. Save this as ~/.course.bash and add to ~/.bashrc:  source ~/.course.bash
_course() {
  local IFS=$'\\n' first=1
  if [[ \${COMP_WORDS[0]} == npx ]]; then
    # When the course has no suggestions, bash falls back to file names.
    [[ \${COMP_WORDS[1]} == course ]] || return 0
    first=2
  fi
  (( COMP_CWORD < first )) && return 0
  COMPREPLY=($(${program} completion --words -- "\${COMP_WORDS[@]:first:COMP_CWORD - first + 1}" 2>/dev/null))
}
complete -o default -F _course course npx
`,
  zsh: (program) => `#compdef course npx
# zsh completion for course. Save this as ~/.course.zsh and add to ~/.zshrc, after compinit:  source ~/.course.zsh
_course() {
  local -a found
  local first=2
  if [[ \${words[1]} == npx ]]; then
    [[ \${words[2]} == course ]] || { _files; return }
    first=3
  fi
  found=(\${(f)"$(${program} completion --words -- "\${(@)words[first,CURRENT]}" 2>/dev/null)"})
  if (( \${#found} )); then compadd -a found; else _files; fi
}
compdef _course course npx
`,
  fish: (program) => `# fish completion for course. Save this as ~/.config/fish/conf.d/course.fish
function __course_offers
  set -l typed (commandline -opc)
  set -l first 2
  test "$typed[1]" = npx; and set first 3
  set -l found (${program} completion --words -- $typed[$first..-1] (commandline -ct) 2>/dev/null)
  # When the course has no suggestions, fall back to file names.
  test (count $found) -gt 0; and printf '%s\\n' $found; or __fish_complete_path (commandline -ct)
end
complete -c course -f -a '(__course_offers)'
complete -c npx -n 'test (count (commandline -opc)) -gt 1; and test (commandline -opc)[2] = course' -f -a '(__course_offers)'
`,
};
