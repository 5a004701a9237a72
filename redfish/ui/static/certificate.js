// The Certificate page. The private key never leaves the server, so a new certificate starts with a signing request.
import { request, serviceUrl } from './api.js';
import { el } from './dom.js';
import { root } from './redfish.js';
import { actionButton, listOf, needsAdministrator, settingsPage } from './settings.js';
import * as ui from './widgets.js';

/** @typedef {import('./settings.js').Ask} Ask */

const actions = `${root}/CertificateService/Actions/CertificateService`;

/** Why the server would refuse both actions, by ReplacementBlocker. @type {Record<string, string>} */
const blockers = {
  FromFile:
    'The certificate comes from the file that server.tls.cert_file names in the server’s configuration. To replace it, update that file, or the Secret that is mounted there.',
  NoKeyStore:
    'The certificate cannot be replaced, because the server cannot store a private key. Allow it to create, get and update the Secret kubevirt-redfish-tls in its own namespace, and restart it.',
};

export const showCertificate = settingsPage('Certificate', async ({ ask, isAdministrator }) => {
  const [service, managers] = await Promise.all([
    request('GET', `${root}/`),
    request('GET', `${root}/Managers?$top=1`),
  ]);
  if (!service.CertificateService) return [ui.muted('TLS is off in this server, so it has no certificate.')];
  const [manager] = managers.Members; // all share one certificate
  if (!manager)
    return [
      ui.muted(
        'The certificate cannot be shown, because Redfish offers it only through a VM, and your account has access to none.',
      ),
    ];
  const collection = `${manager['@odata.id']}/NetworkProtocol/HTTPS/Certificates`;
  const certificate = await request('GET', `${collection}?only`);
  const names = certificate.Subject.AlternativeNames ?? [];
  const buttons = [
    actionButton('Create signing request', [collection, names], () => createRequest(collection, names, ask)),
    actionButton('Install certificate', collection, () => install(certificate['@odata.id'], ask)),
  ];
  const steps = [
    ui.muted(
      'The private key never leaves the server. So first create a signing request, then have your certificate authority (CA) sign it, and install the certificate that you get back.',
    ),
    el('div', { class: 'toolbar' }, buttons),
  ];
  const blocker = certificate.Oem?.KubeVirt.ReplacementBlocker;
  const explanation = blocker && ui.muted(blockers[blocker]);
  return [
    certificateCard(certificate),
    ui.card('Replace the certificate', explanation || (isAdministrator ? steps : needsAdministrator('replace it'))),
  ];
});

/** @param {Record<string, any>} certificate */
function certificateCard({ Subject, Issuer, ValidNotBefore, ValidNotAfter, Fingerprint, CertificateString }) {
  const values = {
    Subject: Subject.DisplayString,
    Names: Subject.AlternativeNames?.join(', '),
    Issuer: Issuer.DisplayString,
    'Valid from': ui.time(ValidNotBefore),
    'Valid until': ui.time(ValidNotAfter),
    'SHA-256': el('code', {}, Fingerprint),
  };
  return ui.card('HTTPS certificate', ui.facts(values), download('bmc.crt', CertificateString));
}

/** @param {string} file @param {string} pem */
function download(file, pem) {
  const href = `data:application/x-pem-file,${encodeURIComponent(pem)}`;
  return el('p', {}, el('a', { href, download: file }, `Download ${file}`));
}

/** @param {string} collection @param {string[]} current The names of the present certificate. @param {Ask} ask */
function createRequest(collection, current, ask) {
  const name = el('input', { required: true, autofocus: true, value: serviceUrl().hostname });
  const others = el('input', { value: current.join(', ') });
  const fields = [ui.field('Common name', name), ui.field('Other names (separated by commas)', others)];
  return ask({ title: 'Create a signing request', action: 'Create' }, fields, async () => {
    const { CSRString } = await request('POST', `${actions}.GenerateCSR`, {
      CertificateCollection: { '@odata.id': collection },
      CommonName: name.value,
      AlternativeNames: listOf(others),
    });
    return el(
      'div',
      {},
      'The request is ready. Have your CA sign it and keep its extensions, which contain the server’s names.',
      download('bmc.csr', CSRString),
    );
  });
}

/** @param {string} uri @param {Ask} ask */
function install(uri, ask) {
  const pem = el('textarea', { required: true, autofocus: true, rows: 8, spellcheck: 'false' });
  const content = [
    ui.field('Certificate and intermediates (PEM)', pem),
    el(
      'p',
      {},
      'Put the server’s certificate first. The server uses the new certificate for all new connections at once. Clients that do not trust its CA can then no longer connect.',
    ),
  ];
  return ask({ title: 'Install a certificate', action: 'Install', danger: true }, content, async () => {
    await request('POST', `${actions}.ReplaceCertificate`, {
      CertificateUri: { '@odata.id': uri },
      CertificateType: 'PEMchain',
      CertificateString: pem.value,
    });
    return 'Installed the certificate. If this page stops updating, reload it.';
  });
}
