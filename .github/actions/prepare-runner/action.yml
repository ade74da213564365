# Use it on ubuntu-24.04. Later versions confine bubblewrap with an AppArmor profile, and the
# journey test needs to nest it.
name: prepare-runner
description: Installs every program that the tests need, and lets them run as root and as other users.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
    # install-programs.sh gets the Kubernetes programs from conda-forge.
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - shell: bash
      run: |
        sudo env "PATH=$PATH" bash scripts/install-programs.sh --nightly
        # By default, only programs with an AppArmor profile can use user namespaces.
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
        # Some tests run the checkout's code as another user.
        chmod o+x "$HOME"
        # These would point every user at the runner's private directories, even under sudo.
        sudo sed -i '/^XDG_/d' /etc/environment
