/** The pages in `public/docs`, in reading order. */
export const manualPages = [
  { id: 'introduction', title: 'Introduction' },
  { id: 'getting-started', title: 'Getting started' },
  { id: 'your-system', title: 'Your system' },
  { id: 'playground', title: 'Playground' },
  { id: 'concepts', title: 'How a simulation is built' },
  { id: 'scaling', title: 'Scaling' },
  { id: 'measurements', title: 'Measured data' },
  { id: 'views', title: 'Views and export' },
  { id: 'programs', title: 'Write your own agent' },
  { id: 'teaching', title: 'Teaching' },
  { id: 'traces', title: 'Traces' },
  { id: 'workflows', title: 'Workflows' },
  { id: 'attempts', title: 'Repeated attempts' },
  { id: 'team-model', title: 'Team model' },
  { id: 'service-model', title: 'Service model' },
  { id: 'evidence', title: 'Evidence' },
  { id: 'modules', title: 'Module reference' },
  { id: 'cli', title: 'Studies and CLI' },
  { id: 'library', title: 'Library API' },
  { id: 'file-formats', title: 'File formats' },
  { id: 'links', title: 'Links and saved files' },
  { id: 'upgrading', title: 'Upgrading' },
  { id: 'hosting', title: 'Hosting' },
  { id: 'benchmarks', title: 'Benchmarks' },
  { id: 'architecture', title: 'Architecture' },
  { id: 'contributing', title: 'Contributing' },
] as const;

export async function fetchManualPage(id: string): Promise<string> {
  const response = await fetch(`./docs/${id}.md`);
  if (!response.ok) throw new Error(`docs/${id}.md: the server answered ${response.status}.`);
  return response.text();
}

/** A heading's anchor as GitHub forms it, so that the same links work there and in Help. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

export interface ManualSection {
  heading: string;
  text: string;
}

/** Splits Markdown at its headings. Code blocks are left out, since their comments look like headings. */
export function splitSections(markdown: string): ManualSection[] {
  const prose = markdown
    .split('```')
    .filter((_, index) => index % 2 === 0)
    .join('');
  return prose
    .split(/^#{1,4} /m)
    .slice(1)
    .map((section) => {
      const [heading, ...lines] = section.split('\n');
      return { heading: heading.replaceAll('`', ''), text: lines.join(' ') };
    });
}
