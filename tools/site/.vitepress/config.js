// Renders docs/ as GitHub does, so that the pages need no markup of their own.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';

const repository = 'https://github.com/kubevirt-redfish/kubevirt-redfish';
const fromRoot = (/** @type {string} */ path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** Takes the sections and links of the manual's table of contents. */
function readContents() {
  const [, ...sections] = readFileSync(fromRoot('docs/README.md'), 'utf8').split('\n## ');
  return sections.map((section) => ({
    text: section.split('\n')[0],
    collapsed: false,
    items: [...section.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text, page]) => ({ text, link: `/${page}` })),
  }));
}

// Each of these sections has a tab and a sidebar of its own. The search leaves them out, because the help repeats what the
// guides say, and a user who looks for a message does not want the page about its test.
const separateTitles = ['Command help', 'Contribute'];
const contents = readContents();
const manual = contents.filter(({ text }) => !separateTitles.includes(text));
const separate = separateTitles.map((title) => {
  const section = contents.find(({ text }) => text === title);
  if (!section) throw new Error(`docs/README.md has no section "${title}"`);
  return section;
});

/** The sidebar of each separate page, by the page's path. */
const separateSidebars = Object.fromEntries(
  separate.flatMap((section) => section.items.map(({ link }) => [link, [section]])),
);

/** Sends links that leave docs/ to the repository. @param {string} href @param {string} page */
function resolveLink(href, page) {
  if (URL.canParse(href)) return href;
  const target = posix.join('docs', posix.dirname(page), href);
  return target.startsWith('docs/') ? href.replace('README.md', 'index.md') : `${repository}/blob/main/${target}`;
}

/** @param {import('vitepress').MarkdownRenderer} markdown */
function renderLikeGitHub(markdown) {
  markdown.core.ruler.push('github', ({ tokens, env }) => {
    for (const token of tokens.flatMap((block) => [block, ...(block.children ?? [])])) {
      const href = token.attrGet('href');
      if (href && env.relativePath) token.attrSet('href', resolveLink(href, env.relativePath));
      if (token.type === 'code_inline') token.attrSet('v-pre', ''); // Vue would evaluate {{ }}
      if (token.info === 'mermaid') {
        token.type = 'html_block';
        token.content = `<Diagram source="${markdown.utils.escapeHtml(token.content)}" />`;
      }
    }
  });
}

export default defineConfig({
  title: 'kubevirt-redfish',
  description: 'A Redfish BMC for KubeVirt VMs',
  srcDir: fromRoot('docs'),
  outDir: fromRoot('bin/site'),
  rewrites: { 'README.md': 'index.md' },
  markdown: { attrs: { disable: true }, anchor: { slugify: slug }, config: renderLikeGitHub },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/' },
      ...separate.map(({ text, items }) => ({ text, link: items[0].link })),
      { text: 'Source', link: repository },
    ],
    sidebar: { ...separateSidebars, '/': manual },
    search: {
      provider: 'local',
      options: {
        // People paste error messages, so a result must have all the words.
        miniSearch: { searchOptions: { combineWith: 'AND', fuzzy: false } },
        _render: (source, env, markdown) =>
          `/${env.relativePath}` in separateSidebars ? '' : markdown.render(source, env),
      },
    },
    outline: [2, 3],
  },
  vite: {
    resolve: { alias: { vue: fromRoot('tools/site/node_modules/vue') } }, // the pages are outside this package
    cacheDir: fromRoot('tools/site/node_modules/.cache'),
    build: { chunkSizeWarningLimit: 2000 }, // the search index and Mermaid are loaded on demand
  },
});
