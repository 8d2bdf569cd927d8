import { describe, expect, it } from 'vitest';
import { filesUnder, read } from '../../helpers/source.ts';

const FRAME = 'src/app/playground/frame/frame.css';
const PRINT = 'src/app/shell/print.css';
const area =
  /\.(playground-(column|bar|finding|frame|centre|view|foot|side|tiles|intro|dock|playback|curve)|present-(stage|frame|picture))(?![\w-])/;
const placing =
  /(?<![\w-])(grid-(area|row|column)|flex(-basis|-grow)?|order|((min|max)-)?(width|height)|inset|visibility|margin(-\w+)?):|display: none|position: (fixed|sticky|absolute)/;

interface Rule {
  selector: string;
  declarations: string[];
}

/** Each rule of a sheet with its own declarations. A nested rule has its parents' selectors in place of `&`. */
function listRules(css: string): Rule[] {
  const rules: Rule[] = [];
  const open: Rule[] = [];
  for (const [, text, mark] of css.replace(/\/\*.*?\*\//gs, '').matchAll(/([^{};]*)([{};])/g)) {
    const parent = open.at(-1);
    if (mark === ';' && parent) parent.declarations.push(text.trim());
    if (mark === '}') rules.push(...open.splice(-1));
    if (mark !== '{') continue;
    const outer = parent?.selector ?? '';
    const selector = text.trim().startsWith('@') ? outer : text.trim().replaceAll('&', outer);
    open.push({ selector, declarations: [] });
  }
  return rules;
}

/** The last compound of each selector in a list, which names the element that is styled. */
const listSubjects = (selector: string): string[] =>
  selector
    .replace(/:(has|not)\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/g, '')
    .replace(/\([^()]*\)/g, (list) => list.replace(/[\s,>]+/g, '|'))
    .split(',')
    .map(
      (one) =>
        one
          .trim()
          .split(/[\s>+~]+/)
          .at(-1) ?? '',
    );

const listPlacings = (path: string): string[] =>
  listRules(read(path))
    .filter(({ selector }) => listSubjects(selector).some((subject) => area.test(subject)))
    .flatMap(({ selector, declarations }) =>
      declarations.filter((one) => placing.test(one)).map((one) => `${path}: ${selector} { ${one} }`),
    );

describe('the Playground’s areas', () => {
  it('are placed by the frame’s style sheet', () => {
    expect(listPlacings(FRAME).length).toBeGreaterThan(50);
  });

  it('are placed, sized or hidden by no other, apart from printing', () => {
    const others = filesUnder('src', /\.css$/).filter((path) => path !== FRAME && path !== PRINT);
    expect(others.flatMap(listPlacings)).toEqual([]);
  });
});
