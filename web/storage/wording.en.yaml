storage:
  heading: Your work
  location: Your code and progress are stored only in this browser, on this device. Nothing is uploaded. Clearing this site's data or closing a private window deletes them.
  persistent: This browser has agreed not to delete your work on its own.
  mayEvict: This browser may delete your work if it runs low on disk space. Download a copy to be safe.
  mayExpire: Safari and all iPhone and iPad browsers may delete your work after seven days without a visit. Download a copy before you take a break.
  download: Download
  aboutDownload: Save everything as <code>my-cluster.zip</code>.
  loadZip: Load a workspace
  aboutLoadZip: Continue from a zip file, from any browser or the installed course.
  loadFolder: Load a folder
  aboutLoadFolder: Already unzipped? Safari on a Mac unzips downloads automatically.

  confirm: Replace the work in this browser with “{name}”? Your current work will be kept, and you can restore it here.
  replace: Replace
  cancel: Cancel
  noProgress: Only your code will be loaded, because no progress was found. It's kept in the hidden .course folder, which some browsers skip. If you chose a folder, zip it and load the zip file instead.
  downloadedProgress: Your progress will be as it was when you downloaded this workspace. If you've used it with the installed course since then, zip the folder and load the zip file instead.
  skipped: "These files will be left out because they're too large or aren't text: {files}"
  loaded: Your workspace has been loaded. This is where you left off.
  replacedHeading: Earlier work
  replacedAt: Replaced on {date}
  restore: Restore

  loadFailed: '{reason} Your work has not changed.'
  notZip: That file isn't a zip archive, or it's damaged or incomplete. Choose the my-cluster.zip that you downloaded.
  notWorkspace: There's no workspace in there. Choose my-cluster.zip or the my-cluster folder.
  severalWorkspaces: There's more than one workspace in there ({detail}). Choose just one of those folders.
  newerVersion: That workspace comes from a newer version of the course ({detail}). Open it with that version.
  tooLarge: That's too large to be a workspace. Choose just the my-cluster folder, and move any unrelated files out of it.
  invalidPath: That archive contains an invalid path ({detail}). Zip the my-cluster folder again.
  unreadable: The browser couldn't read those files ({detail}). Try choosing them again.
  notStored: This browser couldn't store the workspace, because its storage is full or blocked.

  waiting: The course is open in another tab. Continue there, or close that tab to continue here.
  full: Your work is not being saved. Browser storage is probably full. Free up some space, or download your workspace before you leave.
  blocked: Your work is not being saved because this browser blocks storage for this page. Download your workspace before you leave.
  insecure: Your work is not being saved because this page is not served over HTTPS. Download your workspace before you leave.
  stubConflict: 'A newer stub conflicts with your edits, so your file was left unchanged: {files}.'
  stubMerged: 'A newer stub was merged with your edits: {files}.'
