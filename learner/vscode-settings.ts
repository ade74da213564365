/** The workspace's `.vscode/settings.json`, which makes the editor agree with the grader. */
export const vscodeSettings = {
  // Node needs `import type` and `.ts`.
  'typescript.preferences.preferTypeOnlyAutoImports': true,
  'typescript.preferences.importModuleSpecifierEnding': 'js',
  // The kit's declarations include private values, which the grader doesn't have.
  'typescript.preferences.autoImportSpecifierExcludeRegexes': ['\\.course(-bin)?/'],
  // A stub imports the names that its later steps need.
  'editor.codeActionsOnSave': {
    'source.organizeImports': 'never',
    'source.removeUnusedImports': 'never',
  },
  // Images and volumes hold many files, and symlinks that lead anywhere.
  'files.watcherExclude': { '**/.course/{cluster,images,throwaway}/**': true },
  'search.exclude': { '**/.course/{cluster,images,throwaway}': true },
  // An assistant's inline suggestions ignore AGENTS.md.
  'editor.inlineSuggest.enabled': false,
};
