const typeScriptPreferences = {
  // Node needs `import type` and `.ts`.
  preferTypeOnlyAutoImports: true,
  importModuleSpecifierEnding: 'js',
  // The kit's declarations include private values, which the grader doesn't have.
  autoImportSpecifierExcludeRegexes: ['\\.course(-bin)?/'],
};

/** VS Code has renamed these settings, but its forks still use the old name. */
const preferences = ['typescript', 'js/ts'].flatMap((section) =>
  Object.entries(typeScriptPreferences).map(([name, value]) => [
    `${section}.preferences.${name}`,
    value,
  ]),
);

/** The workspace's `.vscode/settings.json`, which makes the editor agree with the grader. */
export const vscodeSettings = {
  ...Object.fromEntries(preferences),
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
