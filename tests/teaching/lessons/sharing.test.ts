import { expect, it } from 'vitest';
import { formatEmbedQuery, parseEmbedQuery } from '../../../src/app/common/store/embed.ts';
import { fileNameOf } from '../../../src/app/common/download.ts';
import { iframeSnippet, linkWarnings } from '../../../src/app/share/store/links.ts';

it.each([
  { actions: true },
  { controls: [], actions: false },
  { views: ['network', 'charts'], controls: ['agents', 'faults.0.many'], actions: true },
])('reads back the embed options %j', (options) => {
  expect(parseEmbedQuery(formatEmbedQuery(options))).toEqual(options);
});

it.each(['http://localhost:4173/', 'http://127.0.0.1/', 'http://[::1]/', 'file:///lesson.html'])(
  'warns that %s is local',
  (url) => {
    expect(linkWarnings(`${url}#lessons`)).toEqual([expect.stringContaining('only on this computer')]);
  },
);

it('warns about a hosted link only if it is long or incomplete', () => {
  const site = 'https://localhost.example/';
  expect(linkWarnings(`${site}#lessons/gossip/2`)).toEqual([]);
  expect(linkWarnings(`${site}#v2.${'a'.repeat(9000)}`)).toEqual([expect.stringContaining('truncate')]);
  expect(linkWarnings(`${site}#playground?stored=1`)).toEqual([
    expect.stringContaining('only in this browser'),
  ]);
});

it('keeps a title as text in the embed code and the file name', () => {
  const title = 'Größe: "A" <b> & C/D';
  expect(iframeSnippet('?embed&views=run', title)).toContain(
    'src="?embed&amp;views=run" title="Größe: &quot;A&quot; &lt;b&gt; &amp; C/D"',
  );
  expect(fileNameOf(title)).toBe('größe-a-b-c-d');
});
