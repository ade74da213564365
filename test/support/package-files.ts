// The kinds of file that the npm package contains. This is independent of `files` in package.json,
// and stricter, so that a mistake there can neither drop a file nor publish a hidden test.
const patterns: readonly RegExp[] = [
  /^(LICENSE|CHANGELOG\.md|package\.json|README(\.[\w-]+)?\.md|bin\/start\.mjs)$/,
  /^(lessons|locales|exercises)\/README\.md$/,
  /^docs\/[^/]+\.(md|svg)$/,
  /^lessons\/(plan\.json|(glossary|wording)\.[\w-]+\.yaml|[^/]+\/[^/]+\/[\w-]+\.md)$/,
  /^locales\/[^/]+\/[^/]+\.json$/,
  /^exercises\/stub-history\.json$/,
  /^exercises\/[^/]+\/[^/]+\/(exercise\.json|(brief|hints|guide)(\.[\w-]+)?\.md|(stub|simulation|scene)\.ts)$/,
  /^grader\/answer-keys\/[^/]+\/[^/]+\/(reference\.ts|interview\.yaml)$/,
  /^cluster\/charts\/[^/]+\/.+\.(yaml|tpl|txt)$/,
  /^cluster\/goals\/[^/]+\/(goal\.json|goal(\.[\w-]+)?\.md|(objects(-\d)?|values)\.yaml)$/,
  /^cluster\/goals\/[^/]+\/app\/[^/]+\.js$/,
  /^cluster\/goals\/concierge\/(folder\/(README(\.[\w-]+)?\.md|(crd|rbac)\.yaml|run)|solution\/controller\.ts)$/,
  /^classroom\/pipelines\/(github-workflow\.yml|(gradescope|workers)\/[^/]+(?<!\.ts))$/,
  /^dist\/(THIRD-PARTY-LICENSES\.txt|[^/]+\.json|(chunks\/)?[^/]+\.[cm]?js|.+\.json\.gz|kit-types\/.+\.\w+)$/,
];

/** Returns whether a file belongs in the package. `path` is relative to the repository's root. */
export function belongsInPackage(path: string): boolean {
  return patterns.some((pattern) => pattern.test(path));
}
