/**
 * The workspace's `.vscode/tasks.json`, which makes VS Code and its forks show test failures
 * inline.
 */
export const vscodeTasksConfig = {
  version: '2.0.0',
  tasks: [
    {
      label: 'Grade on each save',
      type: 'shell',
      command: 'npx course grade --watch --all --reporter lines',
      isBackground: true,
      presentation: { reveal: 'silent', panel: 'dedicated' },
      runOptions: { runOn: 'folderOpen' },
      problemMatcher: {
        owner: 'course',
        // biome-ignore lint/suspicious/noTemplateCurlyInString: VS Code substitutes this variable
        fileLocation: ['relative', '${workspaceFolder}'],
        pattern: {
          regexp: '^(.+?):(\\d+):(\\d+): (error|warning): (.*)$',
          file: 1,
          line: 2,
          column: 3,
          severity: 4,
          message: 5,
        },
        background: { activeOnStart: false, beginsPattern: '^Grading ', endsPattern: '^Graded ' },
      },
    },
  ],
};
