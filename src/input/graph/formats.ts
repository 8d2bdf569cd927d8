/** Decides once which format a graph has. A reader's error is final: there is no second try as an edge list. */
import { parseJson } from '../json.ts';
import type { GraphBuilder } from './builder.ts';
import { DIMACS_HEADER, readDimacs } from './dimacs.ts';
import { readDot } from './dot.ts';
import { readGml } from './gml.ts';
import { isAdjacencyJson, isCytoscapeJson, readAdjacencyJson, readCytoscapeJson } from './json.ts';
import { readKonectBipartite } from './konect.ts';
import { readMatrixMarket } from './matrixMarket.ts';
import { MERMAID_HEADER, readMermaid } from './mermaid.ts';
import { looksLikeMetis, readMetis } from './metis.ts';
import { readPajek } from './pajek.ts';
import { looksLikeSif, readSif } from './sif.ts';
import { readXmlGraph } from './xml.ts';

export interface GraphFormat {
  name: string;
  read: (text: string, graph: GraphBuilder) => void;
}

const SIGNATURE_LENGTH = 20_000;
const LINE_START_OR_COMMENT_END = /(?:^|\*\/)[ \t]*/;
const DOT_KEYWORD = /(?:strict\s+)?(?:di)?graph\b\s*/;
const OPTIONAL_NAME = /(?:(?:"[^"]*"|[^\s{["]+)\s*)?/;
const OPTIONAL_COMMENT = /(?:(?:\/\/.*|\/\*.*\*\/)\s*)?/;
/** Not "{'" or "{}", which start the attributes of a NetworkX edge from a node called "graph". */
const OPENING_BRACE = /\{(?!['}])/;
/** As in "graph {" or "strict digraph name {". */
const DOT_HEADER = new RegExp(
  [LINE_START_OR_COMMENT_END, DOT_KEYWORD, OPTIONAL_NAME, OPTIONAL_COMMENT, OPENING_BRACE]
    .map(({ source }) => source)
    .join(''),
  'im',
);
/** "digraph" is unlikely to name a node, so anything may stand between it and the brace. */
const LOOSE_DIGRAPH_HEADER = /^[ \t]*(?:strict\s+)?digraph\b.*\{/im;
/** Diagrams that cannot be read still go to the Mermaid reader, whose error says which kinds can. */
const OTHER_MERMAID_HEADER = /^[ \t]*(?:(?:sequence|class|state|er)Diagram(?:-v2)?[ \t]*$|```mermaid)/m;

/** Formats with a signature near the start of the text. The first that matches is used. */
const SIGNED_FORMATS: readonly (GraphFormat & { signature: RegExp })[] = [
  { name: 'GraphML', signature: /<(?:\w{1,20}:)?graphml[\s>]/, read: readXmlGraph },
  { name: 'GEXF', signature: /<gexf[\s>]/, read: readXmlGraph },
  { name: 'XML', signature: /^<\?xml/, read: readXmlGraph },
  { name: 'Matrix Market', signature: /^%{1,2}MatrixMarket/i, read: readMatrixMarket },
  { name: 'KONECT (bipartite)', signature: /^%[ \t]*bip\b/, read: readKonectBipartite },
  { name: 'Pajek', signature: /^[ \t]*\*vertices\s/im, read: readPajek },
  { name: 'DOT', signature: DOT_HEADER, read: readDot },
  { name: 'DOT', signature: LOOSE_DIGRAPH_HEADER, read: readDot },
  { name: 'GML', signature: /(?:^|")[ \t]*graph\s*\[/im, read: readGml },
  { name: 'Mermaid', signature: MERMAID_HEADER, read: readMermaid },
  { name: 'Mermaid', signature: OTHER_MERMAID_HEADER, read: readMermaid },
  { name: 'DIMACS', signature: DIMACS_HEADER, read: readDimacs },
];

/** A first or last line such as "# format: metis" settles the formats that have no signature. */
const DIRECTIVE = /^[#%] ?format: ?(sif|metis|edge list)$/i;

function findDirective(text: string): string | undefined {
  const lines = [text.slice(0, 100).split('\n')[0], text.slice(-100).trimEnd().split('\n').at(-1) ?? ''];
  return lines.map((line) => DIRECTIVE.exec(line)?.[1].toLowerCase()).find(Boolean);
}

export const declaresEdgeList = (text: string): boolean => findDirective(text) === 'edge list';

/** Records in the text what a file's extension says, because a scenario stores only the text. */
export function withFormatDirective(text: string, fileName: string): string {
  const extension = /\.(sif|metis)(?:\.gz)?$/i.exec(fileName)?.[1].toLowerCase();
  if (!extension || findDirective(text)) return text;
  return `${text}${text.endsWith('\n') ? '' : '\n'}% format: ${extension}\n`;
}

const METIS: GraphFormat = {
  name: 'METIS',
  // Only "%" starts a comment in METIS, so a directive with "#" is changed to that.
  read: (text, graph) => readMetis(text.replace(/^#(?= ?format:)/gim, '%'), graph),
};
const SIF: GraphFormat = { name: 'SIF', read: readSif };

function detectJsonFormat(text: string): GraphFormat | undefined {
  if (!/"(?:adjacency|data)"\s*:/.test(text)) return undefined;
  const json = parseJson(text);
  if (isAdjacencyJson(json))
    return { name: 'NetworkX adjacency JSON', read: (_, graph) => readAdjacencyJson(json, graph) };
  if (isCytoscapeJson(json))
    return { name: 'Cytoscape JSON', read: (_, graph) => readCytoscapeJson(json, graph) };
  return undefined;
}

/** The format of a graph. Undefined for node-link JSON and for plain rows, such as an edge list. */
export function detectGraphFormat(text: string): GraphFormat | undefined {
  const start = text.trimStart().slice(0, SIGNATURE_LENGTH);
  if (/^[{[]/.test(start)) return detectJsonFormat(text);
  const directive = findDirective(text);
  if (directive === 'edge list') return undefined;
  if (directive === 'metis') return METIS;
  if (directive === 'sif') return SIF;
  const signed = SIGNED_FORMATS.find(({ signature }) => signature.test(start));
  if (signed) return signed;
  if (looksLikeMetis(text)) return METIS;
  return looksLikeSif(text) ? SIF : undefined;
}
