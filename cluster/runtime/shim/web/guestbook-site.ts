import { sendRedisCommand } from './redis-client.ts';
import type { Page, Site } from './site.ts';

const page = `<!DOCTYPE html>
<html>
<head><meta charset="utf-8"><title>Guestbook</title></head>
<body>
<h1>Guestbook</h1>
<form id="form"><input id="entry" placeholder="Messages"> <button>Submit</button></form>
<ul id="list"></ul>
<script>
const list = document.getElementById('list');
let entries = [];
function show() {
  list.replaceChildren(...entries.filter(Boolean).map((each) => {
    const item = document.createElement('li');
    item.textContent = each;
    return item;
  }));
}
fetch('guestbook.php?cmd=get&key=messages').then((answer) => answer.json()).then(({ data }) => {
  entries = data.split(',');
  show();
});
document.getElementById('form').addEventListener('submit', (event) => {
  event.preventDefault();
  const entry = document.getElementById('entry');
  entries.push(entry.value);
  entry.value = '';
  fetch('guestbook.php?cmd=set&key=messages&value=' + encodeURIComponent(entries.join(','))).then(show);
});
</script>
</body>
</html>
`;

/**
 * The frontend of the guestbook tutorial. It writes to the Redis leader's Service and reads from
 * the followers' Service.
 */
export const guestbookSite: Site = async ({ url = '/' }) => {
  const { pathname, searchParams } = new URL(url, 'http://guestbook');
  if (pathname === '/' || pathname === '/index.html') return { type: 'text/html', body: page };
  if (pathname !== '/guestbook.php') return { status: 404, body: 'Page not found.\n' };
  const { cmd, key = 'messages', value = '' } = Object.fromEntries(searchParams);
  try {
    if (cmd !== 'set')
      return jsonPage({ data: (await sendRedisCommand('redis-follower', ['GET', key])) ?? '' });
    await sendRedisCommand('redis-leader', ['SET', key, value]);
    return jsonPage({ message: 'Updated' });
  } catch (error) {
    return { status: 500, body: `The guestbook can't reach redis: ${(error as Error).message}\n` };
  }
};

function jsonPage(value: object): Page {
  return { type: 'application/json', body: JSON.stringify(value) };
}
