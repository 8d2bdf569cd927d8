/** Takes Mermaid's embedded diagrams, `mermaid id["Title"] {` … `}`, out of the text of the diagram around them. */
import { toPlainText } from './mermaidSyntax.ts';

const OPENING = /^\s*mermaid[ \t]+([^\s[{]{1,500})[ \t]*(?:\[(.{0,500})\])?[ \t]*\{\s*$/;

export interface Embed {
  id: string;
  label?: string;
  /** The inner diagram, without its indentation. */
  text: string;
}

/** Each block leaves its id, and blank lines that keep the numbers of the later lines. */
export function extractEmbeds(text: string): { outer: string; embeds: Embed[] } {
  const embeds: Embed[] = [];
  let depth = 0;
  let body: string[] = [];
  const lines = text.split('\n').map((line) => {
    if (depth === 0) {
      const [, id, title] = OPENING.exec(line) ?? [];
      if (id === undefined) return line;
      embeds.push({ id, label: title && toPlainText(title.replaceAll('"', '')), text: '' });
      [depth, body] = [1, []];
      return id;
    }
    // Mermaid counts the lines that end in "{" against those that start with "}".
    depth += Number(line.trimEnd().endsWith('{')) - Number(line.trimStart().startsWith('}'));
    if (depth > 0) body.push(line.trimStart());
    else embeds[embeds.length - 1].text = `${body.join('\n')}\n`;
    return '';
  });
  if (depth > 0)
    throw new RangeError(
      `the embedded diagram "${embeds.at(-1)?.id}" does not end; expected a line with "}"`,
    );
  return { outer: lines.join('\n'), embeds };
}
