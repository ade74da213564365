/** The file of the workspace that tells VS Code, and editors made from it, to show failures at their lines. */
export const editorTasks = {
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
        // biome-ignore lint/suspicious/noTemplateCurlyInString: the editor fills it in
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
