import { read } from './source.ts';

const library = read('public/docs/library.md');

/** The examples of Library API, by the file name in their first line. */
export const libraryExamples = new Map(
  [...library.matchAll(/```js\n\/\/ (\S+)\n([^]*?)```/g)].map(([, name, text]) => [name, text]),
);

/** `shout.js` as the section "Rank fairly in Compare" says to edit it. It has another id, so both can be registered. */
export function writeFairShout(): string {
  const [, members] = /## Rank fairly in Compare[^]*?```js\n([^]*?)```/.exec(library) ?? [];
  return (libraryExamples.get('shout.js') ?? '')
    .replace('neighbour }', 'neighbour, number }')
    .replace("id: 'shout'", "id: 'fair-shout'")
    .replace(/ {2}params: {[^]*?\n {2}},\n/, members);
}
