# The sections that an ID covered in an earlier release, and no longer contains. In an adapted talk, `hide` hides them too.
kube-proxy: [the-service]
kubernetes-solutions: [map-solutions, control-plane-home]
