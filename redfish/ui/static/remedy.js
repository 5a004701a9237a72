// The server's remedies, in the terms of these pages.

const verifyBox = 'clear "Verify the download server’s TLS certificate"';
const again = 'Try again, and the dialog will ask for your consent.';

/** @type {Record<string, string>} */
export const remedies = {
  SetImageLogin: 'Put the login into the URL, as in https://USER:PASSWORD@HOST/PATH.',
  CorrectImageLogin: 'Check the user name and the password in the URL.',
  TrustImageCA: `Ask an administrator to trust that CA, or ${verifyBox}.`,
  RenewCertificate: `Give the download server a valid certificate, or ${verifyBox}.`,
  OverwriteData: again,
  AcceptRisks: again,
  Restart: again,
  ForceRestart: 'Press Resume, or try again and tick "Do not wait for the guest to shut down".',
  UseBIOS: 'Use an ISO that boots with UEFI, or press "Switch to BIOS" on the Boot tab.',
  UseUEFI: 'Use an ISO that boots with BIOS, or press "Switch to UEFI" on the Boot tab.',
};
