import { repository } from '../../package.json';

/** The repository's web page. Empty until package.json names it. */
export const repositoryUrl: string = repository.url.replace(/^git\+|\.git$/g, '');

/** Where to report a bug, or empty. */
export const issuesUrl: string = repositoryUrl && `${repositoryUrl}/issues`;

/** Appends the issue tracker's URL, if there is one, to a request to report a bug. */
export function withIssuesUrl(request: string): string {
  return issuesUrl ? `${request} ${issuesUrl}` : request;
}
