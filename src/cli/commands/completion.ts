import { basename } from 'node:path';
import { InputError } from '../../errors/input-error.ts';
import { command, completionRequest } from '../command.ts';
import { exitCodes } from '../verdict.ts';

/** The shells that have a completion script. */
export const shells = ['bash', 'zsh', 'fish'] as const;

export type Shell = (typeof shells)[number];

/**
 * Each script passes the words up to the cursor to dedup-planner, and offers each line of its output as a candidate. If
 * there is no output, the script completes file names.
 */
const scripts: Readonly<Record<Shell, string>> = {
  bash: `_dedup_planner() {
  local IFS=$'\\n'
  COMPREPLY=($(dedup-planner ${completionRequest} "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
  [[ \${#COMPREPLY[@]} -eq 1 && \${COMPREPLY[0]} == *= ]] && compopt -o nospace
  return 0
}
complete -o default -F _dedup_planner dedup-planner
`,
  zsh: `#compdef dedup-planner
_dedup_planner() {
  local -a words_found
  words_found=("\${(@f)$(dedup-planner ${completionRequest} "\${(@)words[2,CURRENT]}" 2>/dev/null)}")
  words_found=(\${words_found:#})
  if (( \${#words_found} )); then
    compadd -S '' -q -- \${(M)words_found:#*=}
    compadd -- \${words_found:#*=}
  else
    compset -P 1 '--*='
    _files
  fi
}
if [[ "\${zsh_eval_context[-1]}" == "loadautofunc" ]]; then
  _dedup_planner "$@"
else
  compdef _dedup_planner dedup-planner
fi
`,
  fish: `function __dedup_planner_words
  set -l before (commandline -opc)
  set -l current (commandline -ct)
  set -l found (dedup-planner ${completionRequest} $before[2..-1] "$current" 2>/dev/null)
  if test (count $found) -gt 0
    printf '%s\\n' $found
  else
    set -l flag (string replace -rf -- '^(--[^=]+=).*' '$1' "$current"; or echo)
    string join -- \\n $flag(__fish_complete_path (string replace -r -- '^--[^=]+=' '' "$current"))
  end
end
complete -c dedup-planner -f -a '(__dedup_planner_words)'
`,
};

/** The script that a shell must source to enable completion. */
export function completionScript(shell: Shell): string {
  return scripts[shell];
}

/** `dedup-planner completion`: prints the completion script for a shell. */
export const completion = command({
  positionals: {
    SHELL: { type: 'string', describe: 'The target shell (default: $SHELL)', choices: shells },
  },
  flags: {},
  examples: [
    ['completion bash >> ~/.bashrc', 'Install for bash'],
    ['completion zsh > ~/.zfunc/_dedup-planner', 'Install for zsh; the directory must be in $fpath'],
    ['completion fish > ~/.config/fish/completions/dedup-planner.fish', 'Install for fish'],
  ],
  run: ({ SHELL: requestedShell }, io) => {
    const loginShell = basename(io.env['SHELL'] ?? '');
    const shell = requestedShell ?? shells.find((name) => name === loginShell);
    if (shell === undefined) {
      const message = loginShell === '' ? 'no shell was specified and $SHELL is not set' : `$SHELL is "${loginShell}"`;
      throw new InputError([
        { place: 'SHELL', message, expected: `one of ${shells.join(', ')}`, example: 'dedup-planner completion bash' },
      ]);
    }
    io.stdout.write(completionScript(shell));
    return exitCodes.fine;
  },
});
